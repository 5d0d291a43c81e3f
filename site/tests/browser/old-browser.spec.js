// A browser that is too old shows the text and says why nothing runs. So does one without memory.

import { expect } from "@playwright/test";

import { chromium as launching } from "../../playwright.config.js";
import { EVERYTHING, FALLBACK, bare, lesson, tag, test } from "../support/element.js";
import { openLevel, solutionOf } from "../support/level.js";
import { text } from "../support/messages.js";

/** Takes away what Safari 16.3 and Firefox 115 lack. */
function age() {
  const { matches } = Element.prototype;
  Element.prototype.matches = function (selector) {
    if (selector.includes(":has(")) throw new DOMException("not a valid selector", "SyntaxError");
    return matches.call(this, selector);
  };
  delete window.Document.prototype.adoptedStyleSheets;
  delete window.ShadowRoot.prototype.adoptedStyleSheets;
}

test("an old browser shows text, and says why nothing runs @ci", async ({ page, site, disk }) => {
  await page.addInitScript(age);

  await test.step("the course, the zip and the single file", async () => {
    const errors = [];
    page.on("pageerror", (error) => errors.push(error));
    const path = "en/07-idem.html";
    for (const url of [site.url + path, disk.urlOf(path), disk.singleURL(`#/${path}`)]) {
      await page.goto(url);
      await expect(page.locator(".script-notice:visible"))
        .toHaveText([text("en", "error.old-browser")]);
      await expect(page.locator("klog-demo pre").first()).toBeVisible();
    }
    expect(errors).toEqual([]);
  });

  site.spoil(EVERYTHING, bare);
  const tags = `${tag("")}<pre>$ klog idem-demo</pre><klog-quote></klog-quote>
    <klog-playground><pre>send tea</pre></klog-playground>`;
  for (const by of ["classic", "all"]) {
    await test.step(`the elements (${by})`, async () => {
      await page.goto(lesson(site, { by, tags }));
      for (const name of ["klog-demo", "klog-quote"]) {
        await page.locator(name).getByRole("button", { name: "Run" }).click();
      }
      await expect(page.getByRole("alert"))
        .toHaveText(new Array(3).fill(text("en", "error.old-browser")));
      await expect(page.getByText(FALLBACK)).toBeVisible();
      await expect(page.getByText("send tea")).toBeVisible();
    });
  }
});

test("a level reports too little wasm memory @ci", async ({ playwright, site, browserName }) => {
  test.skip(browserName !== "chromium", "the limit is a flag of V8");
  const { launchOptions } = launching;
  // The module cannot start with the first limit, and cannot grow far enough with the second.
  for (const pages of [50, 420]) {
    await test.step(`only ${pages} pages of memory`, async () => {
      const browser = await playwright.chromium.launch({ ...launchOptions,
        args: [...launchOptions.args, `--js-flags=--wasm-max-mem-pages=${pages}`] });
      try {
        const page = await browser.newPage();
        const { editor, button } = await openLevel(page, `${site.url}en/workshop-commit.html`);
        await editor.fill(solutionOf("commit"));
        await button("workshop.judge").click();
        await expect(page.getByRole("alert")).toHaveText(text("en", "error.memory"));
      } finally {
        await browser.close();
      }
    });
  }
});
