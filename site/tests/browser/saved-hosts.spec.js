// The saved course on hosts that rewrite its pages, and on a host that has moved on.

import { expect } from "@playwright/test";

import { built } from "../support/deploy.js";
import { bare } from "../support/element.js";
import { saveData } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { cacheNames, footOf, registrations, save, test } from "../support/offline.js";
import { edited } from "../support/server.js";

const PAGES = /(\.html|\/)$/;

async function expectDemoOffline(page, server, path) {
  await server.goDown();
  await page.goto(server.origin + path);
  await expect(page.locator("html")).toHaveAttribute("data-scripts", "allowed");
  expect(await page.locator("klog-demo").first().evaluate((demo) => demo.run()))
    .toMatchObject({ state: "same" });
}

test("a host redirects each page to its address without .html", async ({ page, server }) => {
  const pretty = [...built()].filter(([name]) => name.endsWith(".html"))
    .map(([name, body]) => [name.replace(/\.html$/, ""), body]);
  server.deploy("/", new Map([...built(), ...pretty]));
  server.spoil(/\/[\w-]+$/, (answer) => ({ ...answer, headers: { "content-type": "text/html" } }));
  for (const [name] of pretty) {
    server.spoil(new RegExp(`^/${name}\\.html$`),
      () => ({ status: 308, headers: { location: `/${name}` }, body: "" }));
  }
  await save(page, `${server.origin}/en/glossary.html`, "en");
  await expectDemoOffline(page, server, "/en/demos");
});

test("a login page in place of a page is refused", async ({ page, server }) => {
  server.spoil(/en\/recovery\.html$/, edited(/^[^]*$/, "<!doctype html><title>Log in</title>"));
  await page.goto(`${server.origin}/en/glossary.html`);
  await page.getByRole("button", { name: pattern("en", "save.button.none") }).click();
  await expect(page.getByRole("alert"))
    .toHaveText(pattern("en", "save.error.other-page", { path: "en/recovery.html" }));
});

const OTHER_PAGE = Buffer.from("<!doctype html><h1>Another project</h1>");

/** What another project at the course's address may serve as sw.js. */
const OTHER_WORKERS = {
  "nothing": null, "its page": OTHER_PAGE, "its own worker": Buffer.from("// a worker\n"),
};

/** Deploys another project in place of the course, and expects the saved page to say so. */
async function expectWithdrawn(page, server, swJS) {
  server.deploy("/", new Map([["en/index.html", OTHER_PAGE], ["sw.js", swJS]]));
  await page.goto(`${server.origin}/en/index.html`);
  await expect(page.getByText(text("en", "save.withdrawn"))).toBeInViewport();
  await expect(footOf(page, "en").take).toBeHidden();
}

/** Removes the saved course by that notice, and expects the other project's page. */
async function expectOtherProject(page) {
  await page.evaluate(() => localStorage.setItem("kaen-log /", "{}"));
  for (const key of ["save.remove", "save.withdrawn.remove"]) {
    await page.getByRole("main").getByRole("button", { name: text("en", key) }).click();
  }
  await expect(page.getByRole("heading", { name: "Another project" })).toBeVisible();
  expect([await registrations(page), await cacheNames(page)]).toEqual([[], []]);
  expect(await page.evaluate(() => localStorage.getItem("kaen-log /"))).not.toBeNull();
}

test("a host rewrites the saved course, and later drops it @ci", async ({ page, server }) => {
  await saveData(page); // only a run loads the engine

  await test.step("a CDN adds a script to each page, and delays all that do not opt out",
    async () => {
      const cdnScript = () => `<script src="/cdn/load.js?ray=${Math.random()}"></script>`;
      server.spoil(PAGES, (answer) => bare({ ...answer, body: Buffer.from(`${answer.body}`
        .replace(/<script (?!data-cfasync="false"|type=)/g, '<script type="delayed" ')
        .replace("</body>", `${cdnScript()}</body>`)) }));
      await save(page, `${server.origin}/en/glossary.html`, "en");
      await expectDemoOffline(page, server, "/en/demos.html");
    });

  server.spoil(PAGES, null);
  await server.comeBack();
  for (const [name, swJS] of Object.entries(OTHER_WORKERS)) {
    await test.step(`another project at the address, with ${name} as sw.js, is noticed`,
      () => expectWithdrawn(page, server, swJS));
  }
  await test.step("the other project can be reached", () => expectOtherProject(page));
});

for (const name of ["nothing", "its page"]) {
  test(`another project at the address, with ${name} as sw.js, can be reached`,
    async ({ page, server }) => {
      await save(page, `${server.origin}/en/`, "en");
      await expectWithdrawn(page, server, OTHER_WORKERS[name]);
      await expectOtherProject(page);
    });
}
