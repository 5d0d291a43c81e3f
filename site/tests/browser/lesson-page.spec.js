// A lesson's page: its folds, its golden output, and its player in low and large windows.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";

const PHONE = { width: 390, height: 844 };
const LAPTOP = { width: 1366, height: 768 };

test.use({ reducedMotion: "reduce" });

async function open({ page, site }, viewport, path = "09-partitions.html") {
  await page.setViewportSize(viewport);
  await page.goto(`${site.url}en/${path}`);
  const [player, guide] = ["klog-playground", "ol.guide"].map((each) => page.locator(each).first());
  await player.locator(".canvas").waitFor();
  return { player, guide, stage: player.locator("[part=picture]"), lines: player.locator(".lines"),
    steps: guide.locator(".guide-step"), button: (name) => player.getByRole("button", { name }) };
}

test("a deeper section opens for a link and for print, and stays open after a reload",
  async ({ page, site }) => {
    await open({ page, site }, PHONE);
    const [folds, opened] = [page.locator("main > .fold"), page.locator("main > .fold[open]")];
    await expect(opened).toHaveCount(0);
    await page.emulateMedia({ media: "print" });
    await expect(opened).toHaveCount(await folds.count());
    await page.emulateMedia({ media: "screen" });
    await expect(opened).toHaveCount(0);

    const answer = page.locator(".answer:has(.source)").first();
    await answer.evaluate((details) => details.toggleAttribute("open", true));
    await answer.locator(".source a").first().press("Enter");
    await expect(page.locator(".references")).toBeInViewport();
    const id = await folds.first().locator("h2").getAttribute("id");
    await page.goto(`${site.url}en/09-partitions.html#${id}`);
    await expect(opened).toHaveCount(2);
    await page.reload();
    await expect(opened).toHaveCount(2);

    await page.goto(`${site.url}09-partitions.html#${id}`);
    await expect(opened).toHaveCount(1);
    await expect(opened.locator("p").first()).toBeInViewport();
  });

test("golden output ends at the playhead, keeps its bytes, and is whole on request and on paper",
  async ({ page, site }) => {
    const { player, lines, steps, button } = await open({ page, site }, LAPTOP);
    const [first, last] = [lines.getByText("> send table1=tea"), lines.locator(".step").last()];
    await expect(lines.locator("[aria-current]")).toBeInViewport();
    await expect(first).toBeHidden();
    expect(await lines.textContent()).toBe(await player.locator("[slot=expected]").textContent());
    await steps.first().click();
    await expect(first).toBeInViewport();
    await expect(player.locator("[part=status]")).toHaveText(pattern("en", "play.same"));
    await expect(last).toBeHidden();
    const title = player.locator(".transcript .head b");
    await expect(title).toHaveText("This story’s golden output");
    await page.emulateMedia({ media: "print" });
    await expect(last).toBeVisible();
    await page.emulateMedia({ media: "screen" });
    await button(/^All \d+ lines/).click();
    await expect(title).toHaveText("This story’s golden output");
    await expect(last).toBeVisible();
  });

test("a switch takes the golden output's badge away", async ({ page, site }) => {
  const { player, guide, button } = await open({ page, site }, LAPTOP, "07-idem.html");
  await button("Confirmed on Kafka").click();
  await expect(player.locator(".note.confirmed")).toBeVisible();
  const step = guide.locator("li").filter({ has: page.getByRole("switch") }).first();
  await step.getByRole("switch").click();
  if (await step.locator(".guess-skip").isVisible()) await step.locator(".guess-skip").click();
  await expect(player.locator(".transcript")).toContainText("--idempotent");
  await expect(player.locator("[part=status]")).toHaveText(pattern("en", "play.same"));
  await expect(button("Confirmed on Kafka")).toHaveCount(0);
});

test("a phone has the player, the steps, the explanation and then a few lines of output",
  async ({ page, site }) => {
    const { player, guide, steps, lines, button } = await open({ page, site }, PHONE);
    await steps.first().click();
    await expect(steps.first()).toHaveAttribute("data-status", "done");
    await page.evaluate(() => scrollTo(0, 0));
    const boxes = await Promise.all([player.locator(".player-box"),
      player.locator(".lesson-transport"), guide,
      page.locator(".after").first(), player.locator(".transcript")].map((e) => e.boundingBox()));
    for (const [i, { y }] of boxes.slice(1).entries()) {
      const gap = y - boxes[i].y - boxes[i].height;
      expect(gap).toBeGreaterThanOrEqual(0);
      expect(gap).toBeLessThan(40);
    }
    expect((await lines.boundingBox()).height).toBeLessThan(150);
    await expect(player.locator(".lanes")).toBeHidden();
    await button(text("en", "lesson.timeline")).click();
    await expect(player.locator(".lanes")).toBeInViewport();
  });

for (const [width, height] of [[683, 384], [455, 360]]) {
  test(`a step plays in sight at ${width} × ${height} px`, async ({ page, site }) => {
    const { stage, steps } = await open({ page, site }, { width, height });
    for (const step of [steps.first(), steps.nth(1)]) {
      await step.click();
      await expect(stage).toBeInViewport({ ratio: 0.85 });
    }
  });
}

test("the lanes stay below a tall stage, which grows at 1920 px", async ({ page, site }) => {
  const { player, stage, steps, button } = await open({ page, site }, LAPTOP, "10-groups.html");
  await steps.first().click();
  await button(text("en", "lesson.timeline")).click();
  await page.evaluate(() => scrollTo(0, 150));
  const above = await player.locator(".player-box").boundingBox();
  expect((await player.locator(".lanes").boundingBox()).y).toBeGreaterThan(above.y + above.height);
  await page.setViewportSize({ width: 1920, height: 960 });
  await expect.poll(async () => (await stage.boundingBox()).width / above.width)
    .toBeGreaterThan(1.2);
});

test("the picture stays on the page in a wide, low window", async ({ page, site }) => {
  const { stage } = await open({ page, site }, { width: 1280, height: 500 });
  await page.locator(".sticks").first().waitFor();
  await expect(stage).toBeInViewport({ ratio: 0.9 });
});

test("a demo's values line up in both languages", async ({ page, site }) => {
  for (const path of ["", "en/"]) {
    await page.goto(`${site.url}${path}index.html#resend`);
    await page.locator("#dedup-resend summary").click();
    await page.locator("#dedup-resend klog-demo").scrollIntoViewIfNeeded();
    const values = page.locator("[data-section=resend] .pairs span:last-child");
    await expect(values).toHaveText([/^\s*DUPLICATE/, "7", /^\s*10/]);
    expect(new Set(await values.evaluateAll((all) => all.map((e) => e.offsetLeft))).size).toBe(1);
  }
});
