// Progress survives a reload until it is cleared. Without storage, everything still works.

import { expect } from "@playwright/test";

import { chapterOn, openChapter, unfold } from "../support/chapter.js";
import { identical, test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { clearProgress, progressButton } from "../support/progress-menu.js";
import { changed, gate, serve } from "../support/server.js";

const GUESS = "987654321";

/** Verifies a section, answers a question and makes a prediction. */
async function work(chapter, lang) {
  await chapter.section("torn-tail").run.click();
  await chapter.quiz().radios.nth(1).check();
  await chapter.quiz().check.click();
  await chapter.predict().guess.fill(GUESS);
  await chapter.predict().run.click();
  await expectWork(chapter, lang);
}

async function expectWork({ verified, quiz, predict }, lang) {
  await verified.locator(".verified").waitFor();
  await expect(verified).toHaveAttribute("data-sections", "produce#torn-tail");
  await expect(quiz().radios.nth(1)).toBeChecked();
  await expect(quiz().status).not.toBeEmpty();
  await expect(predict().guess).toHaveValue(GUESS);
  await expect(predict().status).toHaveText(pattern(lang, "predict.wrong"));
}

async function expectBlank({ verified, section, quiz, predict }) {
  await expect(predict().guess).toHaveValue("");
  await expect(verified).toHaveCount(0);
  await expect(quiz().region.getByRole("radio", { checked: true })).toHaveCount(0);
  for (const { status } of [section("torn-tail"), quiz(), predict()]) {
    await expect(status).toBeEmpty();
  }
}

test("progress lasts until it is cleared @ci", async ({ page, site, context }) => {
  await test.step("it survives a reload, in both languages, until it is cleared", async () => {
    await work(await openChapter({ page, site }, "en"), "en");
    const chapter = await openChapter({ page, site }, "th");
    await expectWork(chapter, "th");
    const { script, press, choose } =
      playgroundOf(page.locator("#playground-exercise-produce"), "th");
    await choose("play.script");
    const initial = await script.inputValue();
    await press("send");
    await page.reload();
    await choose("play.script");
    await expect(script).not.toHaveValue(initial);

    await clearProgress(page, "th");
    const footer = page.getByRole("contentinfo");
    await expect(footer.getByText(text("th", "progress.cleared"))).toBeVisible();
    await expect(footer).toContainText(text("th", "progress.stored"));
    await expect(await progressButton(page, "progress.clear", "th")).toBeFocused();
    await expectBlank(chapter);
    await expect(script).toHaveValue(initial);
    await page.reload();
    await expectBlank(chapter);
    await choose("play.script");
    await expect(script).toHaveValue(initial);
  });

  await test.step("clearing in one tab clears the others for good", async () => {
    const chapter = chapterOn(page, "th");
    await unfold(page);
    await work(chapter, "th");
    const other = await openChapter({ page: await context.newPage(), site }, "en");
    await expectWork(other, "en");
    await clearProgress(page, "th");
    await expectBlank(other);
    await other.quiz(1).radios.first().check();
    await other.quiz(1).check.click();
    await page.reload();
    await expect(chapter.quiz(1).radios.first()).toBeChecked();
    await expectBlank(chapter);
  });
});

test("a cancelled or differing run leaves no progress @ci", async ({ page, site }) => {
  const wasm = gate();
  site.spoil(/\.wasm$/, wasm.hold);
  const chapter = await openChapter({ page, site }, "en");

  await test.step("clearing cancels a guess that is being checked", async () => {
    const [first, second] = [chapter.predict(0), chapter.predict(1)];
    await first.guess.fill(GUESS);
    await first.run.click();
    await clearProgress(page);
    await expectBlank(chapter);
    wasm.letGo();
    await second.guess.fill(GUESS);
    await second.run.click(); // ends after the first would have
    await expect(second.status).toHaveText(pattern("en", "predict.wrong"));
    await expectBlank(chapter);
    await page.reload();
    await expectBlank(chapter);
  });

  await test.step("a section that differs loses its check mark", async () => {
    await unfold(page);
    const [torn, frame] = [chapter.section("torn-tail"), chapter.section("frame")];
    await torn.run.click();
    await expect(chapter.verified).toHaveAttribute("data-sections", "produce#torn-tail");
    site.spoil(/\.wasm$/, changed("scan ไป", 0, "z".charCodeAt(0)));
    await page.reload();
    await torn.run.click();
    await expect(torn.status).toHaveText(pattern("en", "demo.differs"));
    await frame.run.click();
    await expect(frame.status).toHaveText(identical("en"));
    await page.reload();
    await expect(chapter.verified).toHaveAttribute("data-sections", "produce#frame");
  });
});

/** Each has a name, a script that causes it, and whether the page warns about it. */
const STORAGE_FAULTS = [
  ["is forbidden", () => Object.defineProperty(window, "localStorage", { get() {
    throw new DOMException("denied", "SecurityError");
  } }), true],
  ["is full", () => {
    window.Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  }, true],
  ["is corrupt", () => {
    if (location.protocol !== "http:") return; // the initial blank page has no storage
    localStorage.setItem("kaen-log /", '{"proved": 7, "answers": []');
  }, false],
];

test("a chapter works with shared or faulty storage @ci", async ({ page, site, context }) => {
  await test.step("copies of the site below /a/ and /a/b/ share nothing", async () => {
    const server = await serve({ roots: ["/a/", "/a/b/"] });
    const open = (root) => openChapter({ page, site: { url: server.url + root } }, "en");
    try {
      await work(await open("a/"), "en");
      expect(await page.evaluate(() => Object.keys(localStorage))).toEqual(["kaen-log /a/"]);
      const inner = await open("a/b/");
      await expectBlank(inner);
      await clearProgress(page);
      await expectWork(await open("a/"), "en");
    } finally {
      await server.close();
    }
    await page.close();
  });

  for (const [name, spoil, isWarned] of STORAGE_FAULTS) {
    await test.step(`everything works where storage ${name}`, async () => {
      const tab = await context.newPage();
      const errors = [];
      tab.on("pageerror", (error) => errors.push(error));
      await tab.addInitScript(spoil);
      const chapter = await openChapter({ page: tab, site }, "en");
      await work(chapter, "en");
      await expect(tab.getByText(text("en", "progress.not-stored")))
        .toBeVisible({ visible: isWarned });
      await clearProgress(tab);
      await expectBlank(chapter);
      expect(errors).toEqual([]);
      await tab.close();
    });
  }
});
