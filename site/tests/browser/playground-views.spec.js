// The playground's views of a log, a script, bytes and expected output.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { misfits } from "../support/fit.js";
import { test } from "../support/fixture.js";
import { TEXT, faint } from "../support/inks.js";
import { pattern, text } from "../support/messages.js";
import { pages } from "../support/pages.js";
import { openLesson, playgroundOf } from "../support/playground.js";
import { resize } from "../support/resize.js";

test.use({ viewport: { width: 360, height: 740 } });

async function open(given, script, controls, views = "picture") {
  await given.page.emulateMedia({ reducedMotion: "reduce" });
  const play = await openLesson(given, `<klog-playground loading="eager" controls="${controls}"
    views="${views}"><pre>${script}</pre></klog-playground>`);
  await expect(play.element).toHaveJSProperty("state", "own");
  return play;
}

/** Everything fits and has enough contrast: light on a phone, and dark on a desktop. */
async function expectReadable(page) {
  for (const [width, colorScheme] of [[320, "light"], [1280, "dark"]]) {
    await resize(page, { width, height: 740 });
    await page.locator("klog-playground").evaluate((element, theme) =>
      element.setAttribute("theme", theme), colorScheme);
    expect([...await page.evaluate(misfits), ...await page.evaluate(faint, TEXT)]).toEqual([]);
  }
}

test("the log view has no lanes, and the script view marks the playhead's line", async ({
  page, site,
}) => {
  const play = await open({ page, site }, "send tea\nsend rice", "send", "log script transcript");
  await play.expectCells("tea, offset 0 on A", "rice, offset 1 on A");
  await expect(play.element.locator(".lanes")).toHaveCount(0);
  const marked = async () => (await play.element.locator(".editor .current").boundingBox()).y;
  const second = await marked();
  await play.open("play.transcript");
  const transcript = play.element.getByRole("group", { name: play.t("play.transcript") }).last();
  await expect(transcript).toContainText("> send rice");
  await expectReadable(page);
  await resize(page, { width: 360, height: 740 });
  await play.timeline.press("Home");
  await play.button("player.next").click();
  await expect(transcript).not.toContainText("> send rice");
  await page.evaluate(() => scrollTo(0, 0));
  await expect.poll(marked).toBeLessThan(second);
});

test("a follower's byte can be flipped @ci", async ({ page, site }) => {
  const play = await open({ page, site }, "config replicas=2\nsend tea\nreplicate", "none",
    "picture script bytes");
  await play.element.getByRole("button", { name: "tea, offset 0 on B" }).click();
  await play.element.getByRole("radio", { name: /^Byte 68, value/ }).check();
  await expectReadable(page);
  await play.press("flip");
  await expect(play.script).toHaveValue(/crash B\nflip 68 --on B\nrestart B\n$/);
  await play.toEnd();
  await play.expectCells("tea, offset 0 on A", "tea, offset 0 on B, lost");
});

test("typing records changes the batch's bytes", async ({ page, site }) => {
  const play = await open({ page, site }, "send tea", "records", "batch");
  const field = (name) =>
    play.element.getByRole("listitem").filter({ hasText: name }).last();
  await expect(field(/^value/)).toContainText("06746561");
  await play.field("textbox", "records").press("End");
  await page.keyboard.type("s");
  await expect(field(/^value/).getByRole("mark")).toHaveText(["08", "73"]);
  await expect(field(/^crc/).getByRole("mark")).not.toHaveCount(0);
  await expect(field(/^headersCount/).getByRole("mark")).toHaveCount(0); // it only moved
  await play.field("textbox", "records").fill('"open');
  await expect(play.status).toHaveText(pattern("en", "play.error", { line: 1 }));
  await expect(field(/^value/)).toContainText("teas");
  await expectReadable(page);
});

test("expected output is there before the engine, and a run confirms it", async ({
  page, site,
}) => {
  const golden = readFileSync(new URL("../../content/scenarios/lost-ack.txt", import.meta.url));
  const play = await openLesson({ page, site }, `<klog-playground preset="lost-ack"
    expected="golden.txt" views="expected picture" controls="play"></klog-playground>`,
  { "golden.txt": golden });
  await expect(play.element.getByRole("group", { name: play.t("play.expected") }))
    .toContainText("DUPLICATE: the window has seq 1..1");
  expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
  await expect(play.element.getByText(play.t("play.ready"))).toBeVisible();
  await play.button("run.run").click();
  await expect(play.status).toHaveText(play.t("play.same", { bytes: golden.length }));
  await play.toEnd();
  await expect(play.element.locator(".step[data-state=same]"))
    .toHaveCount(`${golden}`.match(/^> /gm).length);
  await expectReadable(page);
});

test("a section counts as verified once its transcripts are replayed", async ({ page, site }) => {
  const chapter = pages.find(({ html }) => html.includes('data-sections="scenario#'));
  test.skip(!chapter, "no chapter shows a scenario's transcript");
  const [, sections] = /data-sections="(scenario#[^"]*)"/.exec(chapter.html);
  await page.goto(site.url + chapter.path);
  const verified = page.getByText(`✓ ${text(chapter.lang, "progress.verified")}`);
  for (const name of sections.split(" ")) {
    await expect(verified).toHaveCount(0);
    await playgroundOf(page.locator(`.exhibits:has(${name.replace("scenario#", "#golden-")})`),
      chapter.lang).button("run.run").click();
  }
  await expect(verified).toHaveCount(1);
});
