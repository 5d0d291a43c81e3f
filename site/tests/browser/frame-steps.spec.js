// Guided steps in an iframe, where the stage cannot stick to the window.

import { expect } from "@playwright/test";

import { FILES, put, shared } from "../support/element.js";
import { test } from "../support/fixture.js";
import { serve } from "../support/server.js";

const order = (n) => `&step=Order+${n}&run=send+o${n}&watch=See+where+it+lands.`;
const LESSON = `lang=en&setup=config+partitions=3${[1, 2, 3, 4, 5, 6, 7].map(order).join("")}`
  + "&step=Retry&run=resend&question=Written?&choice=No&choice=Yes&expect=expect+error=NONE";
const FOLLOW = `<script>onmessage = ({ data }) => {
  if (data.height) document.querySelector("iframe").height = data.height; };</script>`;

for (const [width, script] of [[800, FOLLOW], [390, ""]]) {
  test(`a ${script ? "growing" : "fixed"} frame of ${width} px shows stage, step and guess`,
    async ({ page, site }) => {
      site.spoil(FILES, shared);
      await page.setViewportSize({ width, height: 720 });
      const other = await serve();
      try {
        await page.goto(put(other, "mine.html", `<!doctype html><body style="margin: 0">${script}
          <iframe src="${site.url}embed.html#${LESSON}" width="100%" height="720" frameborder="0"
            sandbox="allow-scripts"></iframe>`));
        const frame = page.frameLocator("iframe");
        const step = frame.getByRole("button", { name: "Order 7" });
        await step.dispatchEvent("click"); // click() would scroll to it
        await expect(step).toHaveAttribute("data-status", "done");
        for (const part of [frame.locator(".player-stage"), step, frame.locator(".guess")]) {
          await expect(part).toBeInViewport({ ratio: 0.99 });
        }
        await frame.getByRole("button", { name: "Yes" }).click();
        await expect(frame.locator(".guess-verdict")).toBeInViewport();
        await page.emulateMedia({ media: "print" });
        await expect(frame.locator(".guide")).toHaveCSS("max-height", "none");
      } finally {
        await other.close();
      }
    });
}
