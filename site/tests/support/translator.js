// Stands in for a browser's translator, which tests cannot start.

/**
 * Rewrites each word of the page in place, apart from those in <code> and under translate="no".
 * @param {import("@playwright/test").Page} page
 */
export const translatePage = (page) => page.evaluate(() => {
  for (const element of document.body.querySelectorAll("*:not(script, style, code, code *)")) {
    for (const node of [...element.childNodes]) {
      if (!element.translate || !(node instanceof Text) || !node.data.trim()) continue;
      const font = document.createElement("font");
      font.textContent = node.data.replace(/[a-z]+/gi, "$&o");
      node.replaceWith(font);
    }
  }
});
