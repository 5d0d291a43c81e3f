// What runs where: a demo is run in each of the matrix' rows, and what the page shows of it is
// what tests/browser/README.md says.

import { expect } from "@playwright/test";

import { built, host } from "../support/deploy.js";
import { test } from "../support/disk.js";
import { demoOn, identical } from "../support/fixture.js";
import { documented, hold, others, quoted, rows } from "../support/matrix.js";
import { pattern, text } from "../support/messages.js";
import { save } from "../support/offline.js";
import { serve } from "../support/server.js";

/** @import { FrameLocator, Page } from "@playwright/test" */
/** @import { Seen } from "../support/matrix.js" */

const FRAME = /\/frame\.html$/;

/**
 * Runs a demo as a reader would, and says what came of it.
 * @param {Page | FrameLocator} root
 * @returns {Promise<Seen>}
 */
async function seenIn(root) {
  const { element, run, status, alert } = demoOn(root, "en", "recovery");
  await expect(element).toContainText("== Broker restart"); // the golden output can be read
  const notices = await root.locator(".no-style:visible, .scripts-refused:visible").allInnerTexts();
  if (await run.count() === 0) return { kind: "read", words: quoted(...notices) };
  await run.click();
  await expect(element.locator("[part=status]").first())
    .toHaveAttribute("data-state", /^(same|failed|differs)$/);
  const words = quoted(...notices, ...await alert.allInnerTexts());
  const verdict = await status.innerText();
  if (identical("en", "recovery").test(verdict)) {
    return { kind: pattern("en", "error.main-thread").test(words) ? "page" : "worker", words };
  }
  expect(verdict).toBe(text("en", "run.failed"));
  return { kind: "read", words };
}

/**
 * What a page asks of other servers, and what in it has failed unseen.
 * @param {Page} page
 * @param {string} own
 * @param {string} engine
 */
function strangersTo(page, own, engine) {
  /** @type {string[]} */
  const asked = [];
  // The others tell of what they block in the same way.
  if (engine === "chromium") page.on("pageerror", ({ message }) => asked.push(message));
  page.context().on("request", (request) => {
    const url = request.url();
    if (!url.startsWith(own) && !/^(data|blob|about):/.test(url)) asked.push(url);
  });
  return asked;
}

for (const row of rows) {
  test(`hosted: ${row.name}`, async ({ page, browserName }) => {
    const { root = "/", framed } = row;
    const site = await serve({ roots: [root] });
    try {
      const asked = strangersTo(page, site.url, browserName);
      row.set(site);
      site.spoil(FRAME, () => ({
        status: 200, headers: { "content-type": "text/html" },
        body: Buffer.from("<!doctype html><title>frame</title>"
          + '<iframe sandbox="allow-scripts" src="en/demos.html" width="1000" height="600">'),
      }));
      await page.goto(`${site.url}${root.slice(1)}${framed ? "frame.html" : "en/demos.html"}`);
      hold(row, await seenIn(framed ? page.frameLocator("iframe") : page));
      expect(asked).toEqual([]);
    } finally {
      await site.close();
    }
  });
}

test(`saved: ${others.offline.name}`, async ({ page, browserName }) => {
  const server = await host();
  try {
    const asked = strangersTo(page, server.origin, browserName);
    server.deploy("/", built());
    await save(page, `${server.origin}/en/`, "en");
    await server.goDown();
    await page.goto(`${server.origin}/en/demos.html`);
    hold(others.offline, await seenIn(page));
    expect(asked).toEqual([]);
  } finally {
    await server.close();
  }
});

test(`from a disk: ${others.zip.name}`, async ({ page, disk, browserName }) => {
  const asked = strangersTo(page, "file:", browserName);
  await page.goto(disk.urlOf("en/demos.html"));
  hold(others.zip, await seenIn(page));
  expect(asked).toEqual([]);
});

test(`from a disk: ${others.single.name}`, async ({ page, disk, browserName }) => {
  const asked = strangersTo(page, "file:", browserName);
  await page.goto(disk.singleURL("#/en/demos.html"));
  hold(others.single, await seenIn(page));
  expect(asked).toEqual([]);
});

test("the document has these rows and no others", () => {
  const names = [...rows, ...Object.values(others)].map(({ name }) => name);
  expect(documented()).toEqual(names);
});
