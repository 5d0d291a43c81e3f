// <klog-playground> as a learner uses it, on playground.html, in the chapters and embedded.

import { expect } from "@playwright/test";

import { shareLink } from "../../ui/base/share-link.js";
import { unfold } from "../support/chapter.js";
import { download } from "../support/download.js";
import { listen, test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { paste } from "../support/paste.js";
import { openLesson, openStepMode, playgroundOf } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";

async function open({ page, site }, path, preset) {
  await page.goto(site.url + path);
  await unfold(page);
  await page.locator(`#playground-${preset}`).scrollIntoViewIfNeeded();
  return playgroundOf(page.locator(`#playground-${preset}`), path.startsWith("en/") ? "en" : "th");
}

/** Presses Reset, and waits for an empty script and an empty log. */
async function startOver(play) {
  await play.press("reset");
  await expect(play.script).toHaveValue("");
  await play.expectCells();
}

/** Records the events of the page's playground, as "run SCRIPT" and "result SCRIPT". */
async function recordEvents(page) {
  await page.addInitScript(() => {
    window.events = [];
    for (const name of ["run", "result"]) {
      window.addEventListener(`klog-${name}`, (event) => {
        window.events.push(`${name} ${event.detail.script}`);
        if (window.cancels) event.preventDefault();
      });
    }
  });
  return () => page.evaluate(() => window.events);
}

test("the retry preset takes early presses, and shows a duplicate @ci @firefox", async ({
  page, site,
}) => {
  const messages = listen(page);
  const events = await recordEvents(page);
  // Its engine waits for the first press.
  const play = await openLesson({ page, site },
    '<klog-playground preset="retry"></klog-playground>');

  await test.step("presses before the engine loads all count, and each is announced", async () => {
    await play.button("play.drop-ack").waitFor();
    const pressAtOnce = (...indexes) => play.element.locator(".bar .action button")
      .evaluateAll((buttons, all) => all.forEach((i) => buttons[i].click()), indexes);
    await pressAtOnce(0, 1);
    const [one, two] = ["send tea --drop ack\n", "send tea --drop ack\nresend\n"];
    await expect.poll(events).toEqual([`run ${one}`, `run ${two}`, `result ${two}`]);

    await page.evaluate(() => Object.assign(window, { events: [], cancels: true }) && null);
    await play.press("undo", "undo");
    await pressAtOnce(0, 1); // Retry looks disabled
    await expect(play.script).toHaveValue(two);
    expect(await events()).toEqual([`run ${one}`, "run ", `run ${one}`, `run ${two}`]);
  });

  await test.step("a retry is a duplicate until the producer is idempotent", async () => {
    await page.evaluate(() => delete window.cancels);
    await play.element.evaluate((element) => element.reset());
    await expect(play.script).toHaveValue("");
    await play.press("drop-ack", "retry");
    await expect(play.script).toHaveValue("send tea --drop ack\nresend\n");
    await play.toEnd();
    await play.expectCells("tea, offset 0 on A", "tea, offset 1 on A, duplicate");
    await play.toggle("idempotent").check();
    await expect(play.status).toHaveText(play.t("play.replayed"));
    await expect(play.button("player.pause")).toBeVisible();
    await play.toEnd();
    await play.expectCells("tea, offset 0 on A");
  });

  expect(messages).toEqual([]);
});

test("in step mode a reader causes faults, edits, stops a run and shares @ci", async ({
  page, site,
}) => {
  const play = await openStepMode(page, `${site.url}en/playground.html`);

  await test.step("faults sit on each broker, and no control moves", async () => {
    await play.toggle("replicas").check();
    await expect(play.fault("elect", "A")).toBeDisabled();
    const places = () => play.element.locator(".bar :is(button, input, select), .switches input")
      .evaluateAll((all) => all.map((control) => JSON.stringify(control.getBoundingClientRect())));
    await play.press("more");
    const before = await places();
    await play.press("send", "replicate");
    for (const fault of ["isolate C", "crash A", "elect B", "heal C", "restart A"]) {
      await play.fault(...fault.split(" ")).click();
    }
    await expect(play.script).toHaveValue("config replicas=3\nsend tea\nreplicate\n"
      + "isolate C\ncrash A\nelect B\nheal C\nrestart A\n");
    await expect(play.fault("elect", "B")).toBeDisabled();
    expect(await places()).toEqual(before);
  });

  await test.step("an error is shown at its line and in the sentence", async () => {
    await startOver(play);
    await play.script.fill("send tea\n");
    await play.expectCells("tea, offset 0 on A");
    await play.script.fill("send tea\nsned rice\n");
    await expect(play.status).toHaveText(pattern("en", "play.error", { line: 2 }));
    await expect(play.sentence).toHaveText(pattern("en", "play.error", { line: 2 }));
    await play.expectCells("tea, offset 0 on A");
    await play.element.getByRole("button", { name: "Line 2" }).click();
    await page.keyboard.type("send rice");
    await play.expectCells("tea, offset 0 on A", "rice, offset 1 on A");
    await expect(play.status).toBeEmpty();
  });

  await test.step("a note is shown at its line, and not in the transcript", async () => {
    await play.script.fill("send tea\nsend rice acks=all\n");
    await expect(play.element.getByText("--acks all")).toHaveCount(1);
    await play.element.getByRole("button", { name: "Line 2" }).click();
    await page.keyboard.type("send rice");
    await expect(play.element.getByText("--acks all")).toHaveCount(0);
  });

  await test.step("a long run can be stopped, and the next one works", async () => {
    await startOver(play);
    await expect(play.element).toHaveJSProperty("state", "own"); // or Stop might end the preload
    await paste(play.script, "send a\ncrash\nrestart\n".repeat(3000));
    await play.button("run.stop").click();
    await expect(play.status).toHaveText(play.t("run.stopped"));
    await play.press("undo", "send");
    await play.toEnd();
    await play.expectCells("tea, offset 0 on A");
  });

  await test.step("an acknowledged record is lost, by keyboard alone", async () => {
    await startOver(play);
    await play.toggle("fsync-setting").press("Space");
    await play.field("textbox", "record").pressSequentially("<b>soi</b>\n");
    await play.toEnd();
    await play.expectCells("<b>soi</b>, offset 0 on A, cache");
    await play.fault("crash").press("Enter");
    await expect(play.fault("restart")).toBeFocused();
    await play.expectCells("<b>soi</b>, offset 0 on A, lost");
  });

  await test.step("a demo locks its switches, and the reader goes on from there", async () => {
    await play.script.fill("demo dedup --until window --seq 0..0\n");
    await play.expectCells("0, offset 0 on A");
    await expect(play.toggle("idempotent")).toBeChecked();
    await expect(play.toggle("idempotent")).toBeDisabled();
    await play.toggle("idempotent").press("Space");
    await expect(play.element.getByText("The demo on the script's first line")).toBeVisible();
    await expect(play.toggle("idempotent")).toBeChecked();
    await play.press("retry");
    await expect(play.script).toHaveValue(/0\.\.0\nresend\n$/);
    await play.press("undo");
    await expect(play.script).toHaveValue(/0\.\.0\n$/);
  });

  await test.step("the picture shows what has become of an edited frame", async () => {
    for (const [edit, shown] of [["3=81", "bytes missing"], ["0=7f", "disconnects"],
      ["125=73", "corrupt"]]) {
      await play.script.fill(`send tea --drop request\nrequest --set ${edit}\n`);
      await expect(play.element.locator("[part=picture]")).toContainText(shown);
    }
    await expect(play.toggle("idempotent")).toBeEnabled();
    await play.script.fill("send tea --drop request\nshow frame\n");
    await expect(play.element.locator("[part=script]")).toContainText(/75 +crc +c5 b8 d6 06/);
  });

  await test.step("a note on Kafka stays only with the frame that it is about", async () => {
    const note = play.element.getByRole("note");
    await play.script.fill("demo produce --until frame\nrequest\n");
    await expect(note).toContainText("a response without results");
    await play.script.fill("demo produce --until frame\nrequest\n"
      + "request --insert 27=00 --set 3=bb\n");
    await play.expectCells("order-0, offset 0 on A");
    await expect(note).toHaveCount(0);
  });

  await test.step("a share link opens the script, and a broken one loses no work", async () => {
    await play.script.fill('send "ข้าวซอย"\n');
    await play.open("play.share");
    const link = await page.getByLabel(play.t("play.link"), { exact: true }).inputValue();
    await play.script.fill("send mine\n");
    await play.expectCells("mine, offset 0 on A");

    await page.goto(link.slice(0, link.lastIndexOf("&mode=") - 3));
    await expect(play.alert).toHaveText(play.t("play.broken-link"));
    await expect(play.script).toHaveValue("send mine\n");

    await page.goto(shareLink(link, "send tea\n".repeat(100_000)));
    await expect(play.alert).toHaveText(play.t("play.large-link"));
    await expect(play.script).toHaveValue("send mine\n");

    await page.goto(link);
    await page.reload();
    await play.expectCells("ข้าวซอย, offset 0 on A");
    await play.press("undo");
    await page.reload();
    await expect(play.script).toHaveValue("send mine\n");
  });
});

test("a reader's script is kept, and can be downloaded @ci @firefox", async ({
  page, site, browserName,
}) => {
  const play = await openStepMode(page, `${site.url}en/playground.html`);

  await test.step("undo, reset and a reload lose nothing", async () => {
    await play.press("send", "send", "send", "undo", "reset");
    await expect(play.script).toHaveValue("");
    await play.press("undo");
    await page.reload();
    await expect(play.script).toHaveValue("send tea\nsend rice\n");
    await play.expectCells("tea, offset 0 on A", "rice, offset 1 on A");
    await play.press("undo");
    await expect(play.script).toHaveValue("send tea\n");
  });

  await test.step("the script and the segment files can be downloaded", async (step) => {
    step.skip(browserName === "firefox", "Playwright gets no event when Firefox saves a blob");
    const save = async (button) => (await download(button)).data;
    await play.open("play.download");
    expect(`${await save(play.button("play.download-script"))}`).toBe("send tea\n");
    await play.button("play.download-files").click();
    const log = await save(page.getByRole("button", { name: "00000000000000000000.log" }));
    expect([log.length, log[16], `${log.subarray(67, 70)}`]).toEqual([71, 2, "tea"]);
  });
});

test("a guide opens silently, and a free press branches at the playhead @ci", async ({
  page, site,
}) => {
  const events = await recordEvents(page);
  const play = await open({ page, site }, "en/", "retry");
  const opening = ["khao soi, offset 0 on A", "rice, offset 1 on A"];
  await play.expectCells(...opening.map((name) => expect.stringContaining(name)));
  expect(await events()).toEqual([]);
  await play.choose("play.script");
  const guide = await play.script.inputValue();
  await play.press("retry");
  await expect(play.script).toHaveValue(/^producer till\n[^-]*\nprocess\nresend\n$/);
  await play.press("undo");
  await expect(play.script).toHaveValue(guide);
  await expect(play.cells).toHaveCount(opening.length);
});

test("a chapter's exercise says what is missing, and prints its hints @ci", async ({
  page, site,
}) => {
  const play = await open({ page, site }, "en/03-produce.html#exercise", "exercise-produce");
  await expect(play.status).toHaveText(play.t("play.your-move"));
  await play.press("send", "poll", "process");
  await expect(play.status).toHaveText(/^Not solved yet: The kitchen has cooked the tea/);
  const copy = page.locator(".exercise-help summary").first();
  await expect(copy).toBeHidden();
  await usePrintStyles(page);
  await expect(copy).toBeVisible();
});

test("the recovery chapter lets a reader damage the log @ci", async ({ page, site }) => {
  const play = await open({ page, site }, "en/recovery.html#exercise", "exercise-recovery");

  await test.step("flipping a byte solves the exercise", async () => {
    await expect(play.status).toHaveText(play.t("play.your-move"));
    await play.element.getByRole("button", { name: "rice, offset 1" }).click();
    await expect(play.element.getByRole("listitem").filter({ hasText: /^crc/ })).toBeVisible();
    await play.element.getByRole("radio", { name: /^Byte 138, value/ }).check();
    await play.press("flip");
    await play.choose("play.script");
    await expect(play.script).toHaveValue(/crash\nflip 138\nrestart\n$/);
    await expect(play.status).toHaveText(play.t("play.solved"));
  });

  await test.step("the log can be cut anywhere, and everywhere", async () => {
    const append = playgroundOf(page.locator("#playground-cut-append"));
    await append.element.scrollIntoViewIfNeeded();
    await expect(append.element.getByRole("slider")).toBeVisible();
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
});
