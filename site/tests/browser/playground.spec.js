// <klog-playground> as a learner uses it, on playground.html and in the chapters.

import { expect } from "@playwright/test";

import { download } from "../support/download.js";
import { listen, test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";

async function open({ page, site }, path = "en/playground.html", preset = "full") {
  await page.goto(site.url + path);
  return playgroundOf(page.locator(`#playground-${preset}`), path.startsWith("en/") ? "en" : "th");
}

test("a retry is a duplicate until the producer is idempotent @smoke", async ({ page, site }) => {
  const messages = listen(page);
  const play = await open({ page, site }, "", "retry");
  await play.press("drop-ack", "retry");
  await expect(play.script).toHaveValue("send tea --drop ack\nresend\n");
  await expect(play.lane("disk")).toContainText(`0 tea1 tea ${play.t("live.state.duplicate")}`);
  await play.toggle("idempotent").check();
  await expect(play.status).toHaveText(play.t("play.replayed"));
  await expect(play.lane("disk")).toHaveText(/0 tea$/);
  await expect(play.lane("window")).toContainText("0..0");
  await expect(play.element.getByText("DUPLICATE", { exact: true })).toBeVisible();
  expect(messages).toEqual([]);
});

test("chapter 7 shows what snapshots and fencing buy", async ({ page, site }) => {
  const snapshots = await open({ page, site }, "en/07-idem.html", "snapshot-restart");
  await snapshots.press("restart", "retry-any");
  await expect(snapshots.element.getByText("OUT_OF_ORDER_SEQUENCE_NUMBER").first()).toBeVisible();
  await snapshots.toggle("snapshots").check();
  await expect(snapshots.element.getByText("DUPLICATE", { exact: true })).toBeVisible();

  const fencing = playgroundOf(page.locator("#playground-late-request"), "en");
  await fencing.press("new-epoch");
  await expect(fencing.lane("disk")).toContainText("1 soup");
  await fencing.element.getByRole("combobox").selectOption("2");
  await fencing.press("retry-any", "send");
  await expect(fencing.element.getByText("DUPLICATE", { exact: true })).toBeVisible();
  await expect(fencing.lane("disk")).toHaveText(/2 rice$/);
  await fencing.toggle("fencing").check();
  await expect(fencing.lane("disk")).toHaveText(/2 mango$/);
});

test("an acknowledged record is lost, by keyboard alone", async ({ page, site }) => {
  const play = await open({ page, site });
  await play.toggle("fsync-setting").press("Space");
  await page.getByLabel(play.t("play.field.record")).pressSequentially("<b>khao soi</b>\n");
  await expect(play.lane("cache")).toContainText("0 <b>khao soi</b>");
  await play.button("play.crash").press("Enter");
  await expect(play.lane("lost")).toContainText(play.t("live.state.acked-lost"));
  await expect(play.button("play.crash")).toBeFocused();
  await expect(play.button("play.crash")).toBeDisabled();
});

test("an error is shown at its line, and the picture stays", async ({ page, site }) => {
  const play = await open({ page, site });
  await play.press("send");
  await play.script.fill("send tea\nsned rice\n");
  await expect(play.status).toHaveText(pattern("en", "play.error", { line: 2 }));
  await expect(play.lane("disk")).toContainText("0 tea");
  await play.element.getByRole("button", { name: "Line 2" }).click();
  await page.keyboard.type("send rice");
  await expect(play.lane("disk")).toContainText("1 rice");
  await expect(play.status).toBeEmpty();
});

test("a note is shown at its line, and not in the transcript", async ({ page, site }) => {
  const play = await open({ page, site });
  await play.script.fill("send tea\nsend rice acks=all\n");
  await expect(play.element.getByText("--acks all")).toHaveCount(1);
  await play.element.getByRole("button", { name: "Line 2" }).click();
  await page.keyboard.type("send rice");
  await expect(play.element.getByText("--acks all")).toHaveCount(0);
});

test("the picture says that it shows one of several partitions", async ({ page, site }) => {
  const messages = listen(page);
  const play = await open({ page, site });
  await play.script.fill("config partitions=2\nsend tea\nsend rice\ntopic bills\npoll\n");
  await expect(play.element.getByText(play.t("live.first-partition", { count: 3 }))).toBeVisible();
  await expect(play.lane("disk")).toHaveText(/0 tea$/);
  expect(messages).toEqual([]);
});

test("undo, reset and a reload lose nothing @smoke", async ({ page, site }) => {
  const play = await open({ page, site });
  await play.press("send", "send", "send", "undo", "reset");
  await expect(play.script).toHaveValue("");
  await play.press("undo");
  await page.reload();
  await expect(play.script).toHaveValue("send tea\nsend rice\n");
  await expect(play.lane("disk")).toContainText("1 rice");
  await play.press("undo");
  await expect(play.script).toHaveValue("send tea\n");
});

test("quick presses all count", async ({ page, site }) => {
  const play = await open({ page, site });
  await play.button("play.send").evaluate((button) => {
    for (let i = 0; i < 50; i++) button.click();
  });
  await expect(play.lane("disk")).toContainText(/10 earlier.*49 rice$/);
});

test("an example plays from the start, and can be paused and stepped", async ({ page, site }) => {
  const play = await open({ page, site });
  await page.getByRole("combobox", { name: play.t("play.examples") })
    .selectOption("lost-ack-plain");
  const position = (step) => play.element.getByText(pattern("en", "picture.ui.step", { step }));
  await expect(position(1)).toBeVisible();
  await play.press("pause", "step");
  await expect(play.lane("disk")).toContainText("duplicate");
  await play.press("play");
  await expect(play.button("play.play")).toBeVisible(); // it ends by itself
  await expect(position()).toHaveCount(0);
  await play.press("step");
  await expect(position(1)).toBeVisible();
  await expect(play.lane("disk")).not.toContainText("duplicate");
});

test("a share link opens the script, and a broken one keeps the reader's work", async ({
  page, site,
}) => {
  const play = await open({ page, site });
  await play.script.fill('send "ข้าวซอย"\n');
  await play.open("play.share");
  const link = await page.getByLabel(play.t("play.link"), { exact: true }).inputValue();
  await play.script.fill("send mine\n");
  await expect(play.lane("disk")).toContainText("mine");

  await page.goto(link.slice(0, -3));
  await expect(play.alert).toHaveText(play.t("play.broken-link"));
  await expect(play.script).toHaveValue("send mine\n");

  await page.goto(link);
  await page.reload();
  await expect(play.lane("disk")).toContainText("ข้าวซอย");
  await play.press("undo");
  await page.reload();
  await expect(play.script).toHaveValue("send mine\n");
});

test("the script and the segment files can be downloaded", async ({ page, site }) => {
  const play = await open({ page, site });
  const save = async (button) => (await download(button)).data;
  await play.press("send");
  await play.open("play.download");
  expect(`${await save(play.button("play.download-script"))}`).toBe("send tea\n");
  await play.button("play.download-files").click();
  const log = await save(page.getByRole("button", { name: "00000000000000000000.log" }));
  expect([log.length, log[16], `${log.subarray(67, 70)}`]).toEqual([71, 2, "tea"]);
});

test("an empty exercise says so, and then what the goal lacks", async ({ page, site }) => {
  const play = await open({ page, site }, "en/03-produce.html#exercise", "exercise-produce");
  await expect(play.status).toHaveText("Not solved yet: the script is empty.");
  await play.press("send");
  await expect(play.status).toHaveText(/^Not solved yet: .*expected/);
});

test("flipping a byte solves the recovery exercise", async ({ page, site }) => {
  const play = await open({ page, site }, "en/recovery.html#exercise", "exercise-recovery");
  await expect(play.status).toHaveText(pattern("en", "play.unsolved"));
  await play.element.getByRole("button", { name: "1 rice" }).click();
  await expect(play.element.getByRole("listitem").filter({ hasText: /^crc/ })).toBeVisible();
  await play.element.getByRole("radio", { name: /^Byte 138, value/ }).check();
  await play.press("flip");
  await expect(play.script).toHaveValue(/crash\nflip 138\nrestart\n$/);
  await expect(play.lane("lost")).toContainText(/1 rice.*2 soup/);
  await expect(play.status).toHaveText(play.t("play.solved"));
});

test("the window slides, and an old batch is refused", async ({ page, site }) => {
  const play = await open({ page, site }, "en/07-idem.html", "dedup-window");
  await play.press(...Array(6).fill("send"));
  await expect(play.lane("window")).toContainText("1..1 2..2 3..3 4..4 5..5");
  await play.press("retry-any");
  await expect(play.element.locator("[data-verdict]")).toHaveText("OUT_OF_ORDER_SEQUENCE_NUMBER");
  await play.toggle("small-segments").check();
  await play.press("restart");
  await expect(play.lane("window")).toHaveText(/window4\.\.4 5\.\.5\s*$/);
});

test("the crash sweep keeps fsync on and off apart", async ({ page, site }) => {
  const { element, button, t } = await open({ page, site }, "en/03-produce.html", "power-cut");
  await button("crash-sweep.run").click();
  const losses = (mode) => element.getByRole("table", { name: t(`crash-sweep.${mode}`) })
    .getByText(t("crash-sweep.loss"));
  await expect(losses("off")).toHaveCount(1);
  await expect(losses("on")).toHaveCount(0);
  await expect(element.getByText(t("crash-sweep.summary", { on: 0, off: 1, cases: 18 })))
    .toBeVisible();
});

test("the retry sweep counts the copies", async ({ page, site }) => {
  const { element, button, t } = await open({ page, site }, "en/07-idem.html", "lost-message");
  await button("retry-sweep.run").click();
  await expect(element.getByText(t("retry-sweep.same"))).toBeVisible();
  await expect(element.locator("td:last-child")).toHaveText(["1", "2", "1", "1"]);
});

test("the log can be cut anywhere, and everywhere", async ({ page, site }) => {
  const append = await open({ page, site }, "en/recovery.html", "cut-append");
  await append.button("cut-append.run").click();
  await expect(append.status).toHaveText(append.t("cut-append.unsafe", { at: 1425 }));
  await append.element.getByRole("slider").fill("502");
  await expect(append.status).toHaveText(append.t("cut-append.safe", { at: 502 }));

  const sweep = playgroundOf(page.locator("#playground-every-cut"));
  await sweep.button("cut-sweep.run").click();
  await expect(sweep.element.getByRole("rowheader"))
    .toHaveText(["0", "213", "502", "867", "1,004", "1,141", "1,278"]);
  await sweep.element.getByRole("slider").fill("1000");
  await expect(sweep.element).toContainText(
    sweep.t("cut-sweep.kept", { kept: 867, dropped: 133, logEnd: 9 }));
});

test("a long run can be stopped, and the next one works", async ({ page, site }) => {
  const play = await open({ page, site });
  await expect(play.element).toHaveJSProperty("state", "own"); // or Stop might end the preload
  // Like a paste. fill() would type 9,000 lines one by one.
  await play.script.evaluate((editor) => {
    editor.value = "send a\ncrash\nrestart\n".repeat(3000);
    editor.dispatchEvent(new Event("input"));
  });
  await play.element.getByRole("button", { name: play.t("run.stop") }).click();
  await expect(play.status).toHaveText(play.t("run.stopped"));
  await play.press("undo", "send");
  await expect(play.lane("disk")).toContainText("0 tea");
});
