// Demos and playgrounds in their pages: one section each, anchors, layout and "Embed this".

import { expect } from "@playwright/test";

import { chapterOn, openChapter, sections, unfold } from "../support/chapter.js";
import { FILES, integrityOf, put, shared } from "../support/element.js";
import { demoOn, identical, languages, test, verdict } from "../support/fixture.js";
import { guideOf } from "../support/guide.js";
import { pattern, text } from "../support/messages.js";
import { serve } from "../support/server.js";
import { ciIf } from "../support/tier.js";

test("Run verifies its own section, which gets a check mark @ci",
  async ({ page, site }) => {
    const chapter = await openChapter({ page, site }, "th");
    for (const [i, [id, size]] of Object.entries(sections).entries()) {
      const { run, status } = chapter.section(id);
      await expect(status).toBeEmpty();
      await expect(chapter.verified).toHaveCount(i);
      await run.click();
      await expect(status).toHaveText(verdict("th", "same", { bytes: size }));
      await expect(page.locator(`[data-sections~="produce#${id}"]`)).toContainText("✓");
    }
  });

test("a section with a demo and a scenario needs both for its check mark",
  async ({ page, site }) => {
    await page.goto(`${site.url}en/07-idem.html`);
    await unfold(page);
    const { section, verified } = chapterOn(page, "en");
    await section("limits").run.click();
    await expect(section("limits").status).toHaveText(identical("en"));
    await expect(verified).toHaveCount(0);
    await guideOf(page, "golden-restart-narrows-window", "en").steps.first().click();
    await expect(verified).toHaveAttribute("data-sections", /dedup#limits/);
  });

test("a whole demo gets its check mark for the golden flags only", async ({ page, site }) => {
  await page.goto(`${site.url}en/demos.html`);
  const demo = demoOn(page, "en", "recovery");
  const marked = page.locator(".demo-links a").filter({ hasText: "✓" });
  await demo.openFlags();
  await demo.flag("--now-ms").fill("1");
  await demo.run.click();
  await expect(demo.status).toHaveText(pattern("en", "demo.own"));
  await expect(marked).toHaveCount(0);
  await demo.reset.click();
  await demo.run.click();
  await expect(marked).toHaveAttribute("href", "#recovery");
});

for (const width of [390, 1280]) {
  test(`at ${width} px a section's anchor leads to it after its element has rendered`,
    { tag: width === 390 ? "@firefox" : [] }, async ({ page, site }) => {
      await page.setViewportSize({ width, height: 700 });
      for (const [path, demo, id] of [["en/03-produce.html", "produce", "torn-tail"],
        ["07-idem.html", "dedup", "gap"], ["en/demos.html", "dedup", "restart"],
        ["03-produce.html", "produce", "length-check"]]) {
        await page.goto(`${site.url}${path}#${demo}-${id}`);
        const title = page.locator(`klog-demo:has(#${demo}-${id}) [data-section=${id}] .line`)
          .first();
        await expect(title).toBeVisible();
        await expect(page.locator(".busy")).toHaveCount(0);
        await expect.soft(title, `${path}#${id}`).toBeInViewport();
        await title.click({ trial: true }); // neither the header nor the player covers it
      }
    });
}

test("a link to a heading shows the buttons of the demo beside it", async ({ page, site }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${site.url}demos.html#produce`);
  await expect(page.locator(".busy")).toHaveCount(0);
  await expect(demoOn(page, "th", "produce").run).toBeInViewport({ ratio: 0.99 });
});

test("a demo's picture and its whole golden table share the window", async ({ page, site }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const { element, tab } = (await openChapter({ page, site }, "en")).section("acks");
  await element.evaluate((demo) => demo.closest(".part").scrollIntoView());
  await tab("watch").click();
  for (const part of [element.locator("[part=picture]"), element.getByRole("table")]) {
    await expect(part).toBeInViewport({ ratio: 0.99 });
  }
});

test("a demo stays beside its long prose", async ({ page, site }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const { section } = await openChapter({ page, site }, "en");
  const heading = page.locator("#length-limit");
  await heading.evaluate((element) =>
    window.scrollBy(0, element.getBoundingClientRect().bottom + 40));
  await expect(heading).not.toBeInViewport();
  await expect(section("length-check").run).toBeInViewport();
});

for (const [lang, { path }] of Object.entries(languages)) {
  test(`${lang}: a phone shows the front page's picture and buttons without scrolling`,
    ciIf(lang === "th"), async ({ page, site }) => {
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto(site.url + path);
      const { cells, steps } = guideOf(page, "playground-retry", lang);
      await expect(steps).toHaveCount(3);
      for (const part of [cells.first(), ...await steps.all()]) {
        await expect(part).toBeInViewport({ ratio: 0.99 });
      }
      expect(await page.evaluate(() => window.scrollY)).toBe(0);
    });
}

for (const [kind, lang] of [["tag", "th"], ["frame", "en"]]) {
  test(`"Embed this": the ${kind} runs on another origin with the reader's flags`,
    async ({ page, site }) => {
      site.spoil(FILES, shared);
      await page.goto(`${site.url}${languages[lang].path}07-idem.html`);
      const { element, flag, openFlags, run, status } = demoOn(page, lang, "dedup");
      await openFlags();
      await flag("--pid").fill("4242");
      await flag("--seq").fill("0..2");
      await run.click();
      await expect(status).toHaveText(pattern(lang, "demo.own"));
      const words = await status.textContent();
      await element.getByText(text(lang, "embed.title")).click();
      const code = await element.getByRole("textbox", { name: text(lang, `embed.${kind}`) })
        .inputValue();
      if (kind === "tag") expect(code).toContain(integrityOf("klog-demo.js"));

      const other = await serve();
      try {
        await page.goto(put(other, "mine.html",
          `<!doctype html><meta charset="utf-8"><title>Mine</title>${code}`));
        const copy = demoOn(kind === "tag" ? page : page.frameLocator("iframe"), lang, "dedup");
        await copy.run.click();
        await expect(copy.status).toHaveText(words);
        await copy.openFlags();
        await expect(copy.flag("--pid")).toHaveValue("4242");
        await expect(copy.flag("--seq")).toHaveValue("0..2");
      } finally {
        await other.close();
      }
    });
}
