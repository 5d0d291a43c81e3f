// A page downloads a part of its script when the reader opens that part, and not before.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { text } from "../support/messages.js";

const partsOf = ({ requests }) => requests.flatMap((path) => /part-([\w-]+)/.exec(path)?.[1] ?? []);
const buttonIn = (root, key) => root.getByRole("button", { name: text("en", key), exact: true });
const withStatus = (status) => (answer) => ({ ...answer, status });

/** Opens a chapter without its engine, and returns its first guide once that has a picture. */
async function openChapter({ page, site }, name) {
  site.spoil(/\.wasm$/, withStatus(503));
  await page.goto(`${site.url}en/${name}.html`);
  const guide = guideOf(page, await page.locator("ol.guide").first().getAttribute("data-player"));
  await guide.element.scrollIntoViewIfNeeded();
  await guide.element.locator(".canvas svg").first().waitFor();
  return guide;
}

test("a chapter fetches each part when it is opened @ci", async ({ page, site }) => {
  const { element, steps } = await openChapter({ page, site }, "primer");
  await steps.first().click();
  expect(partsOf(site)).not.toContain("action-bar"); // the exercise is far below
  await buttonIn(element, "lesson.menu").click();
  for (const [part, opener, content] of [
    ["lanes", buttonIn(element, "lesson.timeline"), ".lanes > svg"],
    ["editor", buttonIn(element, "play.script"), "textarea#script"],
    ["tools", buttonIn(element, "play.tools"), ".player-tools select"],
    ["embed-this", element.getByText(text("en", "embed.title")), "[part=embed] textarea"],
    ["slide-frame", buttonIn(element, "player.full-screen"), ".next-step:focus"],
  ]) {
    expect(partsOf(site)).not.toContain(part);
    await opener.click();
    await expect(element.locator(content).first()).toBeVisible();
    expect(partsOf(site)).toContain(part);
  }
  for (const part of ["cluster", "demo", "saver"]) expect(partsOf(site)).not.toContain(part);
});

for (const name of ["index", "10-groups"]) {
  test(`${name} fetches the cluster view when the reader scrolls to it`, async ({ page, site }) => {
    await openChapter({ page, site }, name);
    expect(partsOf(site)).not.toContain("cluster");
    await page.locator("[views~=cluster], [data-layout=showcase]").first()
      .evaluate((host) => {
        host.closest("details")?.setAttribute("open", "");
        host.scrollIntoView();
      });
    await expect.poll(() => partsOf(site)).toContain("cluster");
  });
}

test("a missing part offers a reload, and can be tried again", async ({ page, site }) => {
  const { element, script } = await openChapter({ page, site }, "primer");
  site.spoil(/part-editor/, withStatus(404));
  await buttonIn(element, "lesson.menu").click();
  await buttonIn(element, "play.script").click();
  const alert = element.getByRole("alert").filter({ hasText: /part-editor\.\w+\.js is missing/ });
  await expect(buttonIn(alert, "run.reload")).toBeVisible();
  site.mend();
  await buttonIn(element, "lazy.retry").click();
  await expect(script).toBeVisible();
  await expect(alert).toBeHidden();
});

test("a lesson whose cluster view failed says so, and a step tries again",
  async ({ page, site }) => {
    site.spoil(/part-cluster/, withStatus(503));
    await page.goto(`${site.url}en/13-failures.html`);
    const { element, play } = guideOf(page,
      await page.locator("ol.guide").first().getAttribute("data-player"));
    await element.scrollIntoViewIfNeeded();
    await expect(element.getByRole("alert")).toContainText("503 for part-cluster");
    site.mend();
    await play(0);
    await expect(element.locator(".player.timed .canvas")).toBeVisible();
  });

test("a page whose messages are missing says that it did not load", async ({ page, site }) => {
  site.spoil(/messages\.en\./, withStatus(404));
  await page.goto(`${site.url}en/primer.html`);
  await expect(page.getByText(text("en", "page.notLoaded"))).toBeVisible();
});
