// Step-through pictures: their steps, their buttons and keys, and their layout.
// questions.spec.js steps through one by keyboard.

import { expect } from "@playwright/test";

import { openChapter, unfold } from "../support/chapter.js";
import { saveData } from "../support/fixture.js";
import { text } from "../support/messages.js";
import { allPictures, pictureOf, shapesOf } from "../support/pictures.js";
import { usePrintStyles } from "../support/print.js";
import { test } from "../support/seen.js";

test.beforeEach(({ page }) => saveData(page)); // pictures need no engine

async function openPicture(given, lang, name) {
  await openChapter(given, lang);
  return pictureOf(given.page.locator(`[data-picture="produce#${name}"]`), lang);
}

/** Goes from the first step to the last by keyboard, and returns what look sees at each. */
async function walk({ next, steps }, look) {
  const seen = [];
  await next.focus();
  for (let step = 1; step <= steps; step++) {
    if (step > 1) await next.page().keyboard.press("ArrowRight");
    seen.push(await look(step));
  }
  return seen;
}

for (const still of [false, true]) {
  test(still ? "nothing moves with reduced motion" : "only a step forward moves shapes",
    async ({ look, site }) => {
      const page = await look({ still });
      const { figure, first, next, back, last } =
        await openPicture({ page, site }, "en", "batch");
      const animationsAfter = async (button) => {
        await figure.evaluate((element) => {
          element.started = 0;
          element.onanimationstart = () => element.started++;
        });
        await button.click();
        return figure.evaluate(async (element) => {
          for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
          return element.started;
        });
      };
      await next.click();
      expect(await animationsAfter(next)).toBe(still ? 0 : 2); // the broker's two fields
      for (const button of [back, last, first]) expect(await animationsAfter(button)).toBe(0);
    });
}

test("at 320 px every label is legible, and no step moves the buttons", async ({ page, site }) => {
  test.slow();
  await page.setViewportSize({ width: 320, height: 640 });
  for await (const { key, image, next, status, counter, steps }
    of allPictures({ page, site }, "th")) {
    await image.evaluate((svg) => svg.scrollIntoView());
    const box = await next.boundingBox();
    for (let step = 1; step <= steps; step++) {
      if (step > 1) await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
      await expect(status).toContainText(counter(step));
      expect(await next.boundingBox(), `${key}, step ${step}`).toEqual(box);
      expect(await image.evaluate(faultsOf), `${key}, step ${step}`).toEqual([]);
    }
  }
});

test("a font with a tall line does not make a step scroll", { tag: "@firefox" },
  async ({ page, site }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    await page.goto(`${site.url}07-idem.html`);
    await unfold(page);
    const { figure, image, next, first, status, counter } =
      await pictureOf(page.locator('[data-picture="dedup#marks"]'), "th");
    // Step 2 adds a label to the top row. At this size its box is above the picture in any font.
    await image.locator('text[data-from="2"]').first()
      .evaluate((label) => label.style.setProperty("font-size", "20px"));
    for (const fraction of [0, 0.25, 0.5, 0.75]) { // the text above can end anywhere in a pixel
      await figure.evaluate(({ style }, px) => style.setProperty("padding-top", px),
        `${fraction}px`);
      await next.focus();
      await image.evaluate((svg) => svg.scrollIntoView());
      const before = await next.boundingBox();
      await page.keyboard.press("ArrowRight");
      await expect(status).toContainText(counter(2));
      expect.soft(await next.boundingBox(), `${fraction} px`).toEqual(before);
      await first.press("Enter");
    }
  });

for (const [width, height] of [[360, 640], [320, 256]]) {
  test(`in a window of ${width} x ${height} each step scrolls into view`,
    { tag: width === 320 ? "@firefox" : [] },
    async ({ page, site, browserName }) => {
      await page.setViewportSize({ width, height });
      let left = browserName === "firefox" ? 3 : Infinity; // each key takes it five times as long
      for await (const picture of allPictures({ page, site }, "en")) {
        if (left-- === 0) break;
        const { key, image } = picture;
        const faults = await walk(picture,
          (step) => step > 1 ? image.evaluate(unseenOf, step) : []);
        await page.keyboard.press("Home");
        expect.soft([...faults.flat(), ...await image.evaluate(unseenOf, 1)], key).toEqual([]);
      }
    });
}

test("printing shows the last step, and then the reader's again", async ({ page, site }) => {
  const { next, status, counter, steps, image } =
    await openPicture({ page, site }, "en", "batch");
  await next.click();
  const shapes = await shapesOf(image);
  await page.evaluate(() => window.dispatchEvent(new Event("beforeprint")));
  await expect(status).toContainText(counter(steps));
  expect(await shapesOf(image)).not.toEqual(shapes);
  await page.evaluate(() => window.dispatchEvent(new Event("afterprint")));
  await expect(status).toContainText(counter(2));
  expect(await shapesOf(image)).toEqual(shapes);
});

test("outside a picture's buttons the keys belong to the page", async ({ page, site }) => {
  const { figure, status, counter } = await openPicture({ page, site }, "en", "frame");
  await figure.getByText(text("en", "picture.ui.all")).focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Home");
  await expect.poll(() => page.evaluate(() => window.scrollY)).toBe(0);
  await page.keyboard.press("ArrowRight");
  await expect(status).toContainText(counter(1));
});

test("a picture fits a window of 240 px", async ({ page, site }) => {
  await page.setViewportSize({ width: 240, height: 640 });
  for (const lang of ["th", "en"]) {
    for await (const { key, figure } of allPictures({ page, site }, lang)) {
      expect(await figure.evaluate((element) => [...element.querySelectorAll("svg, button")]
        .filter((part) => part.getBoundingClientRect().right > 240.5
          || part.localName === "button" && part.scrollWidth > part.clientWidth)
        .map((part) => part.outerHTML.slice(0, 80))), key).toEqual([]);
    }
  }
});

test("on paper no text overlaps a picture", async ({ page, site }) => {
  await page.setViewportSize({ width: 718, height: 1000 });
  await usePrintStyles(page);
  for await (const { key, image, status } of allPictures({ page, site }, "th")) {
    const [svg, words] = [await image.boundingBox(), await status.boundingBox()];
    expect(svg.x + svg.width <= words.x || svg.y + svg.height <= words.y, key).toBe(true);
  }
});

/**
 * What is wrong with the texts of a picture: too small, outside, on another.
 * @param {Element} svg
 */
function faultsOf(svg) {
  const faults = [];
  const frame = svg.getBoundingClientRect();
  const scale = frame.width / 288;
  const texts = [...svg.querySelectorAll("text")]
    .filter((text) => getComputedStyle(text).display !== "none");
  const boxes = texts.map((text) => text.getBoundingClientRect());
  for (const [i, text] of texts.entries()) {
    const box = /** @type {DOMRect} */ (boxes[i]);
    const size = parseFloat(getComputedStyle(text).fontSize) * scale;
    if (size < 12) faults.push(`${text.textContent} has ${size} px`);
    // Firefox rounds a box outwards, by a pixel and a little.
    if (box.left < frame.left - 2 || box.right > frame.right + 2 || box.bottom > frame.bottom + 2) {
      faults.push(`${text.textContent} is outside`);
    }
    for (const [j, other] of boxes.entries()) {
      // A box has room for marks above and below; only letters may not meet.
      const inset = box.height / 4;
      if (j < i && box.left < other.right - 1 && other.left < box.right - 1
        && box.top + inset < other.bottom - inset && other.top + inset < box.bottom - inset) {
        faults.push(`${text.textContent} stands on ${texts[j]?.textContent}`);
      }
    }
  }
  return faults;
}

/**
 * What came or is pointed at with a step, and is not to be seen in the window. Of more than has
 * room the top is to be seen.
 * @param {Element} svg
 * @param {number} step
 */
function unseenOf(svg, step) {
  const bar = svg.parentElement?.querySelector(".picture-bar")?.getBoundingClientRect();
  const { right, bottom: end } = svg.getBoundingClientRect();
  const floor = bar && bar.left < right ? bar.top : window.innerHeight;
  const boxes = [...svg.children].filter((shape) =>
    step > 1 && Number(shape.getAttribute("data-from")) === step
    || Number(shape.getAttribute("data-to")) === step)
    .map((shape) => shape.getBoundingClientRect());
  const top = Math.min(...boxes.map((box) => box.top));
  const bottom = Math.min(Math.max(...boxes.map((box) => box.bottom)), end - 2); // of its edge
  const faults = [];
  if (top < -1) faults.push(`step ${step} begins at ${top}`);
  if (bottom > floor + 1 && (bottom - top < floor - 48 || top > 49)) {
    faults.push(`step ${step} ends at ${bottom} of ${floor}`);
  }
  return faults;
}
