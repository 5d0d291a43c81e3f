// A demo's card in the course: its first screen, its tabs, and the line that opens it in a chapter.

import { expect } from "@playwright/test";

import { openChapter } from "../support/chapter.js";
import { demoOf, demoOn, identical, languages, open, test, verdict } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { pagesWith } from "../support/pages.js";
import { playgroundOf } from "../support/playground.js";
import { missing } from "../support/server.js";

const WINDOWS = {
  desktop: { width: 1366, height: 768 },
  phone: { width: 390, height: 664 },
  "small phone": { width: 320, height: 568 },
};

const firstLine = ({ output }) => output.locator(".line[data-state=same]").first();
const boxesOf = (parts) => Promise.all(parts.map((part) => part.boundingBox()));

/** Opens the demos page, where one press must print and move nothing. */
async function expectOnePress({ page, site }, lang, size) {
  await page.setViewportSize(size);
  const demo = await open({ page, site }, lang, "produce");
  const parts = [demo.run, demo.tab("files"), demo.output];
  await expect(demo.run).toBeInViewport({ ratio: 1 });
  const before = await boxesOf(parts);
  await demo.run.click();
  await expect(demo.status).toHaveText(identical(lang, "produce"));
  await expect(firstLine(demo)).toBeInViewport();
  await expect(demo.tab("output")).toHaveAttribute("aria-selected", "true");
  expect(await boxesOf(parts)).toEqual(before);
}

for (const [screen, size] of Object.entries(WINDOWS)) {
  for (const lang of Object.keys(languages)) {
    test(`${lang}, ${screen}: one press on the demos page prints, and moves nothing`,
      ({ page, site }) => expectOnePress({ page, site }, lang, size));
  }
}

test("Watch plays one section above its lines, and Run changes no tab @ci @firefox",
  async ({ page, site }) => {
    const demo = await open({ page, site }, "en", "produce");
    const { element } = demo;
    const button = (name) => element.getByRole("button", { name });
    const { timeline, sentence } = playgroundOf(element);
    await button("Watch: A torn tail").click();
    await expect(demo.tab("watch")).toBeFocused();
    await expect(demo.status).toHaveText(identical("en", "produce"));
    const lines = element.locator(".watch > .output");
    await expect(lines).toContainText("It keeps 1278 bytes and drops 147.");
    await expect(lines).not.toContainText("acks");
    await expect(button(text("en", "demo.section.next"))).toBeDisabled();

    await button(text("en", "demo.section.back")).click();
    await expect(lines).toContainText("acks");
    await timeline.press("End");
    const last = await sentence.textContent();
    await demo.run.click();
    await expect(sentence).not.toHaveText(last);
    await expect(demo.tab("watch")).toHaveAttribute("aria-selected", "true");
    await expect(lines).toContainText("acks");
  });

test("Watch in the cards of a chapter's sections @ci", async ({ page, site }) => {
  const { section } = await openChapter({ page, site }, "en");

  await test.step("a section in which nothing moves has no Watch", async () => {
    const { element } = section("frame");
    await expect(element.getByRole("tab")).toHaveText(["Output", "Files"]);
  });

  await test.step("a link to a section leads to its card, whichever tab is open", async () => {
    const { element, tab, status } = section("acks");
    await tab("watch").click();
    await expect(status).toHaveText(identical("en"));
    await page.evaluate(() => {
      scrollTo(0, 0);
      location.hash = "produce-acks";
    });
    await expect(element.locator("[part=picture]")).toBeInViewport();
  });

  await test.step("Watch follows the flags, and the result has no story or files", async () => {
    const demo = section("torn-tail");
    const { element } = demo;
    await demo.openFlags();
    await demo.flag("--batches").fill("1");
    await demo.tab("watch").click();
    await expect(demo.status).toHaveText(verdict("en", "own"));
    await playgroundOf(element).timeline.press("End");
    await expect(element.locator(".watch > .output")).toContainText("appended at offset 5,");
    await expect(playgroundOf(element).cells.last()).toHaveAccessibleName(/offset 5\b/);
    const fields = await element.evaluate(({ result }) => Object.keys(result));
    expect(fields.filter((name) => ["story", "files"].includes(name))).toEqual([]);

    await demo.tab("output").click();
    await demo.flag("--truncate-tail").uncheck();
    await demo.tab("watch").click();
    await expect(element.getByRole("tabpanel")).toContainText(text("en", "demo.no-section"));
    await expect(element.locator("[part=picture]")).toHaveCount(0);
  });
});

test("a card on the demos page: run, tabs, command and printout @ci", async ({ page, site }) => {
  await test.step("on a phone, one press prints, and moves nothing",
    () => expectOnePress({ page, site }, "en", WINDOWS.phone));

  await test.step("the arrow keys go through the tabs, and only Enter opens one", async () => {
    const { tab } = demoOn(page, "en", "dedup");
    await page.setViewportSize(WINDOWS.desktop);
    await tab("output").press("ArrowLeft");
    await expect(tab("files")).toBeFocused();
    await expect(tab("output")).toHaveAttribute("aria-selected", "true");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Enter");
    await expect(tab("watch")).toHaveAttribute("aria-selected", "true");
  });

  await test.step("the command follows the flags, and keeps what is typed one word", async () => {
    const demo = demoOn(page, "en", "dedup");
    await demo.tab("output").click();
    const command = demo.element.locator(".demo-head code").first();
    await expect(command).toHaveText("klog dedup-demo --pid 1000 --seq 7..9 --resend --lang en");
    await demo.openFlags();
    await demo.flag("--resend").uncheck();
    await demo.flag("--now-ms").fill("5");
    await demo.flag("--seq").fill("1; it's");
    await expect(command).toHaveText(
      String.raw`klog dedup-demo --pid 1000 --seq '1; it'\''s' --now-ms 5 --lang en`);
  });

  await test.step("the output shows on paper, whichever tab is open", async () => {
    const demo = demoOn(page, "en", "recovery");
    for (const tab of ["output", "watch", "files"]) {
      await page.emulateMedia({ media: "screen" });
      await demo.tab(tab).click();
      await page.emulateMedia({ media: "print" });
      await expect(demo.element.getByText("The scan finds producer ids").filter({ visible: true }))
        .toHaveCount(1);
    }
  });
});

/** Opens a chapter, and returns its line and the card that the line opens. */
async function openStrip({ page, site }, path, lang) {
  await page.goto(site.url + path);
  const strip = page.locator(".demo-strip");
  return { strip, name: await strip.getAttribute("data-demo"), press: strip.getByRole("button"),
    demo: demoOf(page.locator(".chapter-demo > klog-demo"), lang),
    picture: page.locator(".has-title [part=picture]").last(),
    step: page.locator(".guide-step").first() };
}

/** On a phone, Run opens the card in place of the line, and Hide closes it. */
async function expectCardReplacesLine(page, { strip, name, press, demo, step }, lang) {
  await expect(strip).toBeInViewport({ ratio: 1 });
  await expect(step).toBeInViewport({ ratio: 0.99 });
  await press.click();
  await expect(demo.status).toHaveText(identical(lang, name));
  await expect(firstLine(demo)).toBeInViewport({ ratio: 1 });
  await expect(demo.run).toBeFocused();
  await expect(strip).toBeHidden();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await demo.element.getByRole("button", { name: text(lang, "demo.strip.hide") }).click();
  await expect(demo.element).toBeHidden();
  await expect(press).toBeFocused();
}

/** On a desktop, Run opens the card in place of the picture, and a step closes it. */
async function expectCardReplacesPicture(page, { strip, name, press, demo, picture, step }, lang) {
  await expect(picture).toBeVisible();
  const before = await boxesOf([strip, step]);
  await press.dblclick();
  await expect(strip).toContainText(text(lang, "demo.strip.same", { demo: name }));
  await expect(demo.status).toHaveText(identical(lang, name));
  await expect(demo.element).toBeInViewport({ ratio: 0.99 });
  await expect(picture).toBeHidden();
  expect(await boxesOf([strip, step])).toEqual(before);
  await expect(page.locator(`[data-sections^="${name}#"] .verified`).first()).toBeAttached();
  await step.click();
  await expect(picture).toBeVisible();
  await expect(demo.element).toBeHidden();
}

for (const { path, lang } of pagesWith('class="card demo-strip"')) {
  test(`${path}: on a phone, the card opens in place of the line`, async ({ page, site }) => {
    await page.setViewportSize(WINDOWS.phone);
    await expectCardReplacesLine(page, await openStrip({ page, site }, path, lang), lang);
  });

  test(`${path}: the card takes the picture's place until a step`, async ({ page, site }) => {
    await page.setViewportSize(WINDOWS.desktop);
    await expectCardReplacesPicture(page, await openStrip({ page, site }, path, lang), lang);
  });
}

test("on a desktop, a chapter's line opens its card and follows it @ci", async ({ page, site }) => {
  site.spoil(/\.wasm$/, missing);
  await page.setViewportSize(WINDOWS.desktop);
  const chapter = await openStrip({ page, site }, "en/07-idem.html", "en");
  const { strip, press, demo } = chapter;
  const says = (state) => expect(strip).toContainText(state === "idle"
    ? text("en", "page.demo-strip") : text("en", `demo.strip.${state}`, { demo: "dedup" }));

  await test.step("the line and the card report a failed download", async () => {
    await press.click();
    await says("failed");
    await expect(demo.alert).toContainText("404");
    await expect(demo.alert).toBeInViewport();
  });

  await test.step("the card takes the picture's place until a step", async () => {
    await press.click(); // Hide
    site.mend();
    await expectCardReplacesPicture(page, chapter, "en");
  });

  await test.step("the line's verdict goes with the card's", async () => {
    await press.click();
    await says("same");
    await demo.reset.click();
    await says("idle");
    await demo.run.click();
    await says("same");
    await demo.openFlags();
    await demo.flag("--seq").fill("9..7");
    await says("idle");
    await demo.run.click();
    await says("failed");
    await demo.flag("--seq").fill("2..3");
    await demo.run.click();
    await says("own");
  });
});

test("on a phone, a chapter's line opens its whole card @ci", async ({ page, site }) => {
  await page.setViewportSize(WINDOWS.phone);
  const chapter = await openStrip({ page, site }, "en/recovery.html", "en");

  await test.step("the card opens in place of the line",
    () => expectCardReplacesLine(page, chapter, "en"));

  await test.step("Watch and Files are whole, and a slide has no Hide", async () => {
    const { press, demo } = chapter;
    const { element } = demo;
    const hiddenHeight = () => element.getByRole("tabpanel")
      .evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
    await press.click();
    await demo.tab("files").click();
    await expect(element.getByRole("combobox")).toHaveValue("produce/00000000000000000000.log");
    await expect(element.getByRole("slider")).toBeInViewport();
    expect(await hiddenHeight()).toBe(0);
    await demo.tab("watch").click();
    await expect(playgroundOf(element).sentence).toBeInViewport({ ratio: 0.99 });
    expect(await hiddenHeight()).toBe(0);

    await playgroundOf(element).choose("player.full-screen");
    await expect(element).toHaveAttribute("present");
    await expect(element.getByRole("button", { name: text("en", "demo.strip.hide") })).toBeHidden();
    expect((await element.locator(".frame").boundingBox()).height).toBe(WINDOWS.phone.height);
  });
});
