// A window that changes size while a page is open.

/**
 * Resizes the window, and waits until the pictures are drawn for it. A player sees its new size in
 * one frame and draws in the next; until then, its old picture is scaled to fit.
 * @param {import("@playwright/test").Page} page
 * @param {{ width: number, height: number }} viewport
 */
export async function resize(page, viewport) {
  await page.setViewportSize(viewport);
  await page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
  });
}
