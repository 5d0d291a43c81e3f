// A reader repairs a level's program, and keeps that work.

import { expect } from "@playwright/test";

import { shareLink } from "../../ui/base/share-link.js";
import { violations } from "../support/axe.js";
import { download } from "../support/download.js";
import { listen, saveData, test } from "../support/fixture.js";
import { openLevel, solutionOf } from "../support/level.js";
import { loadProgress, progressButton } from "../support/progress-menu.js";

const PRODUCE = "en/workshop-produce.html";
/** One call of a built-in function, which no count of steps interrupts. */
const HANGS = "a = list(range(300000))\nprint([n in a for n in [-1] * 5000])\n";

/** The installed clock stands still, and each runFor moves the playback on. */
async function startPlayback(page, site) {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank"); // a reload would keep the scroll position
  const level = await openLevel(page, site.url + PRODUCE);
  const now = await page.evaluate(() => Date.now());
  await page.clock.pauseAt(now + 600_000);
  await level.button("workshop.judge").click();
  await level.expectVerdict("fails");
  return { ...level, picture: level.verdict.getByRole("img"),
    row: level.verdict.locator("[aria-current=step]"),
    line: page.locator(".program-editor .current") };
}

test("a starting program's failure is shown and played back @ci", async ({ page, site }) => {
  await test.step("it fails without an engine, and a row shows its line", async () => {
    await saveData(page);
    const { button, expectVerdict, rows, verdict } = await openLevel(page, site.url + PRODUCE);
    await button("workshop.judge").click();
    await expectVerdict("fails");
    await expect(verdict.getByRole("heading")).toContainText("was acked, but is gone");
    await rows.last().click();
    await expect(verdict.getByRole("img")).toHaveAccessibleName(/seq 0 lost/);
    await rows.first().click();
    await expect(page.locator(".program-editor .current")).toHaveCSS("--line-number", "2");
    expect(site.requests.filter((path) => path.includes(".wasm"))).toEqual([]);
    expect(await violations(page)).toEqual([]);
  });

  await test.step("the playback pauses at the fault, and plays on to the damage", async () => {
    await page.clock.install();
    const { line, picture, row, verdict } = await startPlayback(page, site);
    await expect(line).toHaveCSS("--line-number", "2");
    await page.clock.runFor(1800);
    for (let second = 0; second < 2; second++) {
      await expect(row).toHaveAttribute("data-kind", "fault");
      await expect(line).toHaveCSS("--line-number", "5");
      await expect(picture).toHaveAccessibleName(/power cut.*seq 0 page cache/);
      await page.clock.runFor(1000);
    }
    await page.clock.runFor(7000);
    await expect(row).toHaveAttribute("data-kind", "end");
    await expect(picture).toHaveAccessibleName(/seq 0 lost/);
    await expect(verdict.locator("[data-card=log] [data-marked]")).toHaveCount(1);
    await expect(line).toHaveCSS("--line-number", "5");
    await expect(verdict.locator("[data-kind=fault]")).toBeInViewport();
  });

  await test.step("the playback skips to the damage when the reader picks a line", async () => {
    await page.clock.resume();
    const { line, picture } = await startPlayback(page, site);
    const numbers = page.locator(".program-editor pre").first();
    const { width, height } = await numbers.boundingBox();
    await numbers.click({ position: { x: width / 2, y: height * 2.5 / 6 } }); // line 3 of 6
    await expect(picture).toHaveAccessibleName(/seq 0 lost/);
    await page.clock.runFor(10_000);
    await expect(line).toHaveCSS("--line-number", "3");
  });

  await test.step("the playback is at the damage at once with reduced motion", async () => {
    await page.clock.resume();
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { button, verdict } = await openLevel(page, `${site.url}en/workshop-commit.html`);
    await button("workshop.judge").click();
    await verdict.getByRole("heading", { name: "Order 12 is not cooked." }).waitFor();
    expect(await verdict.getByRole("img").getAttribute("aria-label")).toContain("#12 missing");
  });
});

test("a link leads to the debrief's program of an unsolved level @ci", async ({ page, site }) => {
  await page.goto(`${site.url}en/client-calls.html`);
  await page.getByRole("link", { name: "A transactional outbox" }).click();
  const box = page.getByRole("group", { name: "In your code" });
  await expect(box.getByText("In your code")).toBeInViewport();
  await box.getByRole("radio", { name: "Python" }).check();
  await box.getByText("Run the whole program").click();
  const { data } = await download(box.getByRole("link", { name: "outbox.py" }));
  expect(String(data)).toContain("producer.flush()");
  expect(await violations(page)).toEqual([]);

  const setUp = box.getByRole("link", { name: "set up a folder for Python" });
  await setUp.click();
  await page.waitForURL(/code\.html#python/);
  await page.goBack();
  await expect(setUp).toBeInViewport();
});

test("the keyboard alone solves a level @ci @firefox", async ({ page, site }) => {
  const said = listen(page);
  const { editor, expectVerdict } = await openLevel(page, site.url + PRODUCE);
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const hasFocus = (locator) => locator.evaluate((element) => element.matches(":focus"));
  while (!await hasFocus(editor)) await press("Tab");
  await press("Control+End", "ArrowUp", "Alt+ArrowUp", "Control+Enter");
  await expectVerdict("holds");
  await expect(editor).toHaveValue(solutionOf("produce"));

  await press("Shift+Tab");
  await expect(editor).toHaveValue(/^log\.sync/m);
  await press("Control+z");
  await expect(editor).toHaveValue(solutionOf("produce"));
  await press("Escape", "Tab");
  await expect(editor).not.toBeFocused();
  await expect(page.getByRole("link", { name: /^Next: / })).toBeVisible();
  expect([said, await violations(page)]).toEqual([[], []]);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 750 }, hasTouch: true, isMobile: true });

  test("taps solve the first level @ci", async ({ page, site }) => {
    const { button, editor, expectVerdict, verdict } =
      await openLevel(page, `${site.url}workshop-produce.html`, "th");
    const numbers = page.locator(".program-editor pre").first();
    const { width, height } = await numbers.boundingBox();
    await numbers.tap({ position: { x: width / 2, y: height * 4.5 / 6 } }); // line 5 of 6
    await button("workshop.move-up").tap();
    await expect(editor).not.toBeFocused(); // which would open the phone's keyboard
    await button("workshop.judge").tap();
    await expectVerdict("holds");
    await expect(verdict.getByRole("heading")).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);

    await expect(page.locator("a.onward").last()).toBeInViewport({ ratio: 1 });
    await button("workshop.survive").tap();
    await expect(verdict.getByRole("heading")).toBeInViewport();
  });
});

test("the judge handles a reader's faulty programs @ci", async ({ page, site }) => {
  await page.clock.install();
  const { button, editor, expectVerdict, judge, searching, t, verdict } =
    await openLevel(page, site.url + PRODUCE);

  await test.step("the reader can type while a program hangs, and Stop ends it", async () => {
    await editor.fill(HANGS);
    await button("workshop.judge").click();
    await expect(searching).toContainText("without a fault");
    await editor.pressSequentially("# typed");
    await expect(editor).toHaveValue(`${HANGS}# typed`);
    await button("run.stop").click();
    await expect(searching).toBeHidden();
    await judge(solutionOf("produce"), "holds");
  });

  await test.step("an edit makes the verdict stale, and an error marks its line", async () => {
    await judge("x = 1\nif x is 1: pass\n", "invalid");
    await expect(page.locator(".program-editor")).toContainText("==");
    await editor.pressSequentially("#");
    await expect(verdict).toContainText(t("workshop.stale"));
    await editor.press("Backspace");
    await expect(verdict).not.toContainText(t("workshop.stale"));
  });

  await test.step("a program that passes a limit loses only its run", async () => {
    await judge("text = 'x'\nwhile True:\n    text += text\n", "unfinished");
    await expect(verdict).toContainText("memory");

    await editor.fill(HANGS);
    await button("workshop.judge").click();
    await expect(searching).toContainText("without a fault");
    await page.clock.fastForward(16_000);
    await expectVerdict("unfinished");
    await expect(verdict).not.toContainText("memory");
    await judge(solutionOf("produce"), "holds");
  });

  await test.step("what a program writes stays text", async () => {
    const markup = "<u>tea</u>";
    const { judge, rows, verdict } = await openLevel(page, `${site.url}en/workshop-points.html`);
    await judge(`m = "${markup}"\nprint(m)\ndb.put(m, m, m)\nfail(m)\n`, "fails");
    await expect(rows.first()).toContainText(markup);
    await expect(verdict.locator("svg text", { hasText: markup }).first()).toBeVisible();
    await expect(page.locator("klog-workshop u")).toHaveCount(0);
  });

  await test.step("a failure on other data draws that data", async () => {
    const { judge, verdict } = await openLevel(page, `${site.url}en/workshop-recovery.html`);
    await judge(solutionOf("recovery").replace("end + 61 <=", "end + 61 <"), "fails");
    await expect(verdict).toContainText("other data");
    const card = verdict.locator("[data-card=file]");
    // The last batch has no records.
    await expect(card.locator("[data-pos]")).toHaveCount(4 * 6 - 1);
    const bottomOf = async (locator) => locator.boundingBox().then(({ y, height }) => y + height);
    expect(await bottomOf(card.locator("[data-pos]").last()))
      .toBeLessThan(await bottomOf(card.locator("rect").first()));
  });
});

test("a level keeps the reader's programs @ci", async ({ page, site }) => {
  const url = site.url + PRODUCE;
  const { button, editor, expectVerdict, judge, rows, t, verdict } = await openLevel(page, url);

  // The first three steps need a level that is not solved yet.
  await test.step("deleting a program that was set aside asks first", async () => {
    const others = page.getByText(t("workshop.others", { count: 1 }));
    await editor.fill("# mine\n");
    await button("workshop.reset").click();
    await others.click();
    await button("play.others.delete").dblclick();
    await button("confirm.cancel").click();
    await expect(button("play.others.delete")).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(page.getByText(t("confirm.delete.question"))).toBeFocused();
    await button("confirm.delete").click();
    await expect(others).toBeHidden();
  });

  await test.step("a link shows its program, and leaves the reader's work alone", async () => {
    await editor.fill(solutionOf("produce"));
    await button("play.share").click();
    const link = await page.getByRole("textbox", { name: t("workshop.link") }).inputValue();
    expect(link).toBe(shareLink(url, solutionOf("produce")));
    await editor.fill("# mine\n");
    const stored = () => page.evaluate(() => ({ ...localStorage }));
    const before = await stored();

    await page.goto("about:blank");
    await page.goto(link);
    await expect(editor).toHaveValue(solutionOf("produce"));
    await button("workshop.judge").click();
    await expectVerdict("holds");
    expect(await stored()).toEqual(before);
    await button("workshop.close-link").click();
    await expect(editor).toHaveValue("# mine\n");

    await page.goto(link.slice(0, -4));
    await expect(page.getByText(t("play.broken-link"))).toBeVisible();
    await expect(editor).toHaveValue("# mine\n");
  });

  await test.step("the solution follows two hints, and loses no program", async () => {
    await openLevel(page, url);
    await editor.fill("# mine\n");
    const help = page.locator(".presses").getByRole("button").first();
    for (const slot of ["hint-1", "hint-2", "solution"]) {
      await expect(page.locator(`[slot=${slot}]`)).toBeHidden();
      await help.click();
      await expect(page.locator(`[slot=${slot}]`)).toBeVisible();
    }
    await button("workshop.use-solution").click();
    await expect(editor).toHaveValue(solutionOf("produce"));
    await page.getByText(t("workshop.others", { count: 1 })).click();
    await button("play.others.open").click();
    await expect(editor).toHaveValue("# mine\n");
  });

  await test.step("a level that opens on another program shows no run of the starting one",
    async () => {
      await judge(solutionOf("produce"), "holds");
      await page.reload();
      await expect(verdict.getByRole("heading").first()).toHaveText(t("workshop.ready"));
      await editor.press("Enter");
      await expectVerdict("opening");
      await expect(rows).toHaveCount(0);
      await button("workshop.judge").click();
      await expectVerdict("holds");
    });

  await test.step("the program, the last that held and the tick travel in a progress file",
    async () => {
      await judge(solutionOf("produce"), "holds");
      await editor.fill("# later\n");
      const { name, data } = await download(await progressButton(page, "progress.save"));
      await page.evaluate(() => localStorage.clear());

      await page.goto(`${site.url}en/workshop.html`);
      await loadProgress(page, name, data);
      await expect(page.getByText(t("progress.file.levels", { done: 1, all: 10 }))).toBeVisible();
      await button("progress.file.merge").click();
      await button("run.reload").click();
      await page.locator(".levels a.is-solved").click();
      await expect(editor).toHaveValue("# later\n");
      await page.getByText(t("workshop.held")).click();
      await button("play.others.open").click();
      await expect(editor).toHaveValue(solutionOf("produce"));
    });

  await test.step("a program that a stricter judge breaks is kept, and its level stays solved",
    async () => {
      await page.evaluate(() => localStorage.clear());
      const solution = solutionOf("payment");
      const givesUp = solution.replace(/while not (.*):\n.*/,
        "for _ in range(100):\n            if $1: break");
      await openLevel(page, `${site.url}en/workshop-payment.html`);
      await judge(solution, "holds");
      await page.evaluate(([from, to]) => { // as if the last release had passed the other program
        for (const [key, value] of Object.entries(localStorage)) {
          if (value === from) localStorage.setItem(key, to);
        }
      }, [solution, givesUp]);

      await page.reload();
      await expect(editor).toHaveValue(givesUp);
      await button("workshop.judge").click();
      await expectVerdict("fails");
      await expect(verdict).toContainText("a long outage");
      await expect(verdict).toContainText(t("workshop.stricter"));
      await judge("pass\n", "fails");
      await expect(verdict).not.toContainText(t("workshop.stricter"));
      await page.getByText(t("workshop.held")).click();
      await expect(page.locator(".other-scripts pre")).toHaveText([givesUp]);
      await page.goto(`${site.url}en/workshop.html`);
      await expect(page.locator(".levels a.is-solved")).toHaveCount(1);
    });
});
