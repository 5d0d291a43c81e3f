// The playground's views of replicas, cleaning, readers, a batch and expected output.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { misfits } from "../support/fit.js";
import { test } from "../support/fixture.js";
import { TEXT, faint } from "../support/inks.js";
import { pattern, text } from "../support/messages.js";
import { pages } from "../support/pages.js";
import { openLesson, playgroundOf } from "../support/playground.js";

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
    await page.setViewportSize({ width, height: 740 });
    await page.locator("klog-playground").evaluate((element, theme) =>
      element.setAttribute("theme", theme), colorScheme);
    expect([...await page.evaluate(misfits), ...await page.evaluate(faint, TEXT)]).toEqual([]);
  }
}

test("acks=all waits for the followers, and acks=1 is lost with its leader @smoke", async ({
  page, site,
}) => {
  const play = await open({ page, site }, "config replicas=3\nsend tea --acks all",
    "send replicate broker crash restart elect");
  const picture = play.element.getByRole("group", { name: play.t("live.title") });
  await expect(picture).toContainText("waiting for the ISR: batch 1");
  await play.press("replicate");
  await expect(picture).toContainText("batch 1: offset 0");
  await expect(play.broker("C")).toContainText("0 tea epoch 0");

  await play.press("send", "crash");
  await expect(play.button("play.elect")).toBeDisabled();
  await play.field("combobox", "broker").selectOption("B");
  await play.press("elect");
  await expect(play.broker("B")).toContainText("leader, epoch 1");
  await expect(play.broker("A")).toContainText(/not in ISR power off.*1 rice acknowledged, not on/);
  for (const part of [picture, play.button("play.elect")]) {
    await expect(part).toBeInViewport({ ratio: 1 });
  }
  await play.field("combobox", "broker").selectOption("A");
  await play.press("restart", "replicate");
  await expect(play.broker("A").getByRole("group", { name: "Lost" }))
    .toContainText("1 rice acknowledged, but lost");
  await expectReadable(page);
});

test("a follower's byte can be flipped", async ({ page, site }) => {
  const play = await open({ page, site }, "config replicas=2\nsend tea\nreplicate", "none",
    "picture script bytes");
  await play.broker("B").getByRole("button", { name: "0 tea" }).click();
  await play.element.getByRole("radio", { name: /^Byte 68, value/ }).check();
  await play.press("flip");
  await expect(play.script).toHaveValue(/crash B\nflip 68 --on B\nrestart B\n$/);
  await expect(play.broker("B")).toContainText("0 tea lost here");
});

test("compaction keeps each key's last record, and loses nothing", async ({ page, site }) => {
  const play = await open({ page, site }, "config cleanup.policy=compact\nsend a=1 b=2",
    "send delete roll compact");
  await play.press("send", "send", "delete", "roll", "compact");
  await expect(play.lane("disk")).toHaveText(
    /0\.\.1 a=1 compacted2 b=rice4 table1=null tombstonesegment 5, empty$/);
  await expect(play.lane("lost")).toHaveCount(0);
  await expectReadable(page);
});

test("a fetch waits for its bytes, and a consumer repeats and loses", async ({ page, site }) => {
  const play = await open({ page, site }, "consumer x",
    "send fetch-wait poll process commit consumer");
  await play.field("spinbutton", "min-bytes").fill("100");
  await play.press("fetch-wait", "send");
  await expect(play.lane("consumer")).toContainText("Waiting at offset 0: min bytes 100, 10 s");
  await play.press("send");
  await expect(play.lane("consumer")).toContainText(/Records read: 2.*0 tea.*1 rice/);

  await expect(play.button("play.process")).toBeDisabled();
  await play.press("poll", "process", "consumer", "poll", "process");
  await expect(play.lane("processed")).toContainText("0 tea1 rice0 tea again1 rice again");
  await play.press("send", "poll", "commit");
  await expect(play.lane("polled")).toContainText("2 soup");
  await play.press("consumer");
  await expect(play.lane("lost")).toContainText("2 soup");
  await expectReadable(page);
});

test("a lookup shows its index entry and the batches that it scanned", async ({ page, site }) => {
  const play = await open({ page, site },
    `config index.interval.bytes=200\n${"send tea\n".repeat(10)}`, "lookup", "log");
  await expect(play.lane("disk")).toBeVisible();
  await expect(play.lane("cache")).toHaveCount(0);
  await play.field("spinbutton", "offset").fill("7");
  await play.press("lookup");
  await expect(play.lane("index")).toContainText("6 → 426 used");
  await expect(play.lane("scanned")).toContainText("6 @ 4267 @ 497 found");
  await expect(play.element.getByText(/^Bytes read: .*batch 71\)\. The segment has 710/))
    .toBeVisible();
  await expectReadable(page);
});

test("typing records changes the batch's bytes", async ({ page, site }) => {
  const play = await open({ page, site }, "send tea", "records", "batch");
  const field = (name) => play.element.getByRole("listitem").filter({ hasText: name });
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
    .toContainText("DUPLICATE: the window has seq 0..1");
  expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
  await play.press("step", "step");
  await expect(play.status).toHaveText(play.t("play.same", { bytes: golden.length }));
  await expect(play.element.locator(".line[data-state=same]")).toHaveCount(2);
  await expect(play.lane("disk")).toContainText("table3=khao soi");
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
    await playgroundOf(page.locator(name.replace("scenario#", "#golden-")), chapter.lang)
      .button("run.run").click();
  }
  await expect(verified).toHaveCount(1);
});
