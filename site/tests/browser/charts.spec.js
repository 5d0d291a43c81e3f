// What the charts need a browser for: the pointer, the focus and axe.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { test } from "../support/fixture.js";
import { openLesson } from "../support/playground.js";

test("dragging the charts scrubs, and the keys go on from there", async ({ page, site }) => {
  const { element, t, button } = await openLesson({ page, site },
    `<klog-playground loading="eager" views="cluster" controls="run"><pre>
      config mode=kafka replicas=3
      producer till acks=1
      send tea --drop ack
      load 3/s
      wait 30s</pre></klog-playground>`);
  const slider = element.getByRole("slider", { name: t("player.clock") });
  const figure = element.locator(".timeline-figure");
  await figure.scrollIntoViewIfNeeded();
  const moveTo = async (tick) => {
    const { x, y, width } = await figure.getByText(tick, { exact: true }).boundingBox();
    await page.mouse.move(x + width / 2 + 4, y - 30);
  };
  await moveTo("20 s");
  await page.mouse.down();
  await expect(slider).toHaveAttribute("aria-valuetext", "20 s");
  await moveTo("10 s");
  await page.mouse.up();
  await moveTo("20 s");
  await page.keyboard.press("ArrowRight");
  await expect(slider).toHaveAttribute("aria-valuetext", "11 s");

  await button("cluster.charts.as-text").click();
  await expect(figure.getByRole("table")).toContainText("3/s");
  expect(await violations(page, "klog-playground")).toEqual([]);
  await element.getByRole("button", { name: /\d duplicated/ }).click();
  await expect(element.locator(".sentence mark")).toHaveText(/tea|n1/);
});

test("a lesson has one chart, and its totals behind Timeline", async ({ page, site }) => {
  const { element, t, button } = await openLesson({ page, site },
    `<klog-playground loading="eager" layout="lesson" views="cluster" controls="run"><pre>
      config mode=kafka
      load 2/s
      wait 5s</pre></klog-playground>`);
  const totals = element.getByRole("list", { name: t("cluster.charts.totals") });
  const axis = element.getByRole("slider", { name: t("player.clock") }).first();
  await axis.press("End");
  await expect(element.getByText(t("cluster.charts.peak.slowest"))).toBeVisible();
  await expect(totals).toBeHidden();
  await button("lesson.timeline").click();
  await expect(totals).toContainText("10 sent");
  await axis.press("ArrowLeft");
  await expect(totals).toContainText("8 sent");
  expect(await violations(page, "klog-playground")).toEqual([]);
});
