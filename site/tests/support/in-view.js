// What a reader can see and press without scrolling.

import { expect } from "@playwright/test";

/** Expects an element to be in the window, with nothing over its middle. */
export async function expectUncovered(locator) {
  await expect(locator).toBeInViewport({ ratio: 0.99 });
  await expect.poll(() => locator.evaluate((node) => {
    const { x, y, width, height } = node.getBoundingClientRect();
    return node.contains(node.getRootNode().elementFromPoint(x + width / 2, y + height / 2));
  })).toBe(true);
}

export async function pressInView(locator) {
  await expectUncovered(locator);
  await locator.click();
}
