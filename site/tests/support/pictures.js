// The step-through pictures of a page, as a reader finds them.

import { unfold } from "./chapter.js";
import { text } from "./messages.js";
import { pagesWith } from "./pages.js";

/** The pages of a language that have pictures. */
export const illustrated = (lang) =>
  pagesWith('<figure class="picture"').filter((page) => page.lang === lang);

/** @param {import("@playwright/test").Locator} figure */
export async function pictureOf(figure, lang) {
  const steps = await figure.locator(".picture-steps li").count();
  if (steps < 3) throw new Error(`${figure} has ${steps} steps`);
  return {
    figure, steps,
    key: await figure.getAttribute("data-picture"),
    image: figure.getByRole("img"),
    status: figure.locator(".picture-step"),
    counter: (step) => text(lang, "picture.ui.step", { step, steps }),
    ...Object.fromEntries(["first", "back", "next", "last"].map((name) =>
      [name, figure.getByRole("button", { name: text(lang, `picture.ui.${name}`), exact: true })])),
  };
}

/** Opens each page of a language in turn, and yields its pictures. */
export async function* allPictures({ page, site }, lang) {
  for (const { path } of illustrated(lang)) {
    await page.goto(site.url + path);
    await unfold(page);
    for (const figure of await page.locator("figure[data-picture]").all()) {
      yield await pictureOf(figure, lang);
    }
  }
}

/** Returns the visible shapes, each as its tag, its text and its attributes. */
export function shapesOf(image) {
  return image.evaluate((svg) => [...svg.children]
    .filter((shape) => getComputedStyle(shape).display !== "none")
    .map((shape) => [shape.localName, shape.textContent, ...[...shape.attributes]
      .map(({ name, value }) => `${name}=${value}`)].join(" ")));
}
