// The course's layouts: a player pinned beside or above its steps, and the playground page.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { resize } from "../support/resize.js";
import { gate } from "../support/server.js";

const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
const WHOLE = { ratio: 1 };

async function open({ page, site }, viewport, path, selector = "klog-playground") {
  await page.setViewportSize(viewport);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}en/${path}`);
  const play = playgroundOf(page.locator(selector).first());
  return { ...play, stage: play.element.locator("[part=picture]"),
    output: play.element.getByRole("group", { name: play.t("play.expected") }),
    step: (name) => page.getByRole("button", { name }).first() };
}

test("the transcript follows the pinned player, and Run brings its script back", async ({
  page, site,
}) => {
  const play = await open({ page, site }, DESKTOP, "08-replication.html");
  await play.step("Send soup").click();
  await page.evaluate(() => window.scrollTo(0, 40)); // the click may have scrolled
  for (const part of [play.stage, play.timeline, play.output.getByText("> send soup")]) {
    await expect(part).toBeInViewport(WHOLE);
  }
  await expect(play.output.getByText("> send tea")).not.toBeInViewport();

  await play.choose("play.script");
  await play.press("send");
  await expect(play.script).toBeInViewport();
  await expect(play.status).toHaveText(play.t("play.changed"));
  await play.button("run.run").click();
  await expect(play.status).toHaveText(pattern("en", "play.same"));

  await play.element.getByRole("button", { name: /^All \d+ lines/ }).click();
  expect(await play.output.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
});

test("on a phone the stage stays above the steps, and hides neither focus nor anchor", async ({
  page, site,
}) => {
  const play = await open({ page, site }, PHONE, "08-replication.html");
  const gapTo = async (locator, sentence = play.sentence) => {
    const [above, below] = [await sentence.boundingBox(), await locator.boundingBox()];
    return below.y - above.y - above.height;
  };
  await play.element.getByRole("button", { name: /^All \d+ lines/ }).press("Enter");
  expect(await play.output.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);

  await play.step("Send tea").click();
  await expect(play.step("Send tea")).toHaveAttribute("data-status", "done");
  await play.step("A comes back").focus();
  await expect(play.stage).toBeInViewport(WHOLE);
  for (const name of ["Send soup", "Unplug broker A", "Send rice", "Broker B fetches"]) {
    await page.keyboard.press("Shift+Tab");
    await expect(play.step(name)).toBeFocused();
    await expect.poll(() => gapTo(play.step(name))).toBeGreaterThanOrEqual(0);
  }

  await play.choose("play.script");
  await expect(play.script).toBeInViewport();
  await expect(play.button("play.reset")).toBeInViewport(WHOLE);

  const part = page.locator(".has-steps:has(.after > p [id])").first();
  const citation = part.locator(".after > p [id]").first();
  await page.goto(`${page.url()}#${await citation.getAttribute("id")}`);
  await expect.poll(() => gapTo(citation, part.locator(".sentence"))).toBeGreaterThanOrEqual(0);
  await expect(citation).toBeInViewport();
});

for (const viewport of [DESKTOP, PHONE]) {
  test(`the steps stay still while the page loads, at ${viewport.width} px`, async ({
    page, site,
  }) => {
    const { hold, letGo } = gate();
    site.spoil(/assets\/page\.\w+\.js$/, hold);
    await page.setViewportSize(viewport);
    await page.goto(`${site.url}en/08-replication.html`, { waitUntil: "commit" });
    const steps = page.getByRole("list").filter({ hasText: "B fetches" }).first();
    await expect(steps).toBeVisible();
    const before = await steps.boundingBox();
    letGo();
    await expect(page.locator(".canvas").first()).toBeVisible();
    expect(Math.abs((await steps.boundingBox()).y - before.y)).toBeLessThanOrEqual(2);
  });
}

test("on a phone the text stays still while the engine loads", async ({ page, site }) => {
  const { hold, letGo } = gate();
  site.spoil(/\.wasm$/, hold);
  const play = await open({ page, site }, PHONE, "08-replication.html");
  await play.step("Send soup").focus();
  await expect(play.stage).toBeVisible();
  const heights = await play.element.evaluateHandle((element) => {
    const seen = new Set();
    new MutationObserver(() => seen.add(element.offsetHeight))
      .observe(element.shadowRoot, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  letGo();
  await expect(play.element.getByText("Ready: Run checks it")).toBeVisible();
  expect(await heights.evaluate((seen) => [...seen])).toHaveLength(1);
});

test("the playground page shows an example where the reader chose it", async ({ page, site }) => {
  const play = await open({ page, site }, DESKTOP, "playground.html");
  const { sentence } = play;
  await play.allExamples.click();
  const count = await play.element.locator(".examples .list button").count();
  await expect(play.element.locator(".examples .head")).toContainText(String(count));
  await play.element.getByRole("group", { name: play.t("example.subject.replication") })
    .getByRole("button", { name: play.t("example.leader-failure.caption") }).click();
  await expect(play.script).toHaveValue(/^# When the leader fails/);
  for (const part of [play.stage, sentence, play.button("play.send"), play.button("play.share")]) {
    await expect(part).toBeInViewport(WHOLE);
  }

  await resize(page, PHONE);
  await play.button("example.leader-failure").click();
  await play.example("torn-tail").click();
  await expect(play.script).toHaveValue(/crash --keep/);
  for (const part of [play.stage, sentence, play.button("play.send")]) {
    await expect(part).toBeInViewport(WHOLE);
  }
});

test("the fields that a keystroke changes are beside the input on a phone", async ({
  page, site,
}) => {
  const play = await open({ page, site }, PHONE, "01-batch.html#playground-type-records",
    "#playground-type-records");
  await expect(play.element.getByText("71 bytes.")).toBeVisible();
  const input = play.field("textbox", "records");
  await input.press("End");
  await page.keyboard.type("s");
  const value = play.element.getByRole("group", { name: play.t("bytes.changes") })
    .getByRole("listitem").filter({ hasText: "teas" });
  await expect(value.getByRole("mark")).toHaveText(["08", "73"]);
  await expect(play.element.getByText(play.t("bytes.records", { size: 11 }))).toBeVisible();
  await expect(play.element.locator(".dump").last()).toHaveText("1400000001087465617300");
  // The keyboard covers half of the screen.
  expect((await value.boundingBox()).y - (await input.boundingBox()).y).toBeLessThan(200);
});
