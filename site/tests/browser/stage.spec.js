// The stage with real fonts and real buttons. unit/stage-layout.test.js checks its geometry.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { openLesson } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";

async function open(given, lines, { controls = "send", lang = "en" } = {}) {
  const playground = await openLesson(given, `<meta charset="utf-8"><klog-playground lang="${lang}"
    views="picture" controls="${controls}" script='${lines.join("\n")}'></klog-playground>`);
  await playground.element.evaluate((element) => element.run());
  await playground.element.getByRole("slider").press("End");
  return playground;
}

test("the keyboard selects records and pages through a long log", async ({ page, site }) => {
  const { element, cells, t } = await open({ page, site },
    Array.from({ length: 40 }, (_, i) => `send "<i>${i}"`));
  await expect(cells.last()).toHaveAccessibleName("<i>39, offset 39 on A");
  await expect(element.locator("[part=picture] i")).toHaveCount(0);
  await cells.first().press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(cells.nth(1)).toHaveAttribute("aria-pressed", "true");
  const earlier = element.getByRole("button", { name: t("stage.page.earlier") });
  while (await earlier.isEnabled()) await earlier.press("Enter");
  await expect(cells.first()).toHaveAccessibleName("<i>0, offset 0 on A");
});

test("a phone folds each broker's faults, and has a menu of partitions", async ({ page, site }) => {
  await page.setViewportSize({ width: 340, height: 800 });
  const { element, fault, t, expectCells, toEnd } = await open({ page, site },
    ["config replicas=2 partitions=2", "send tea --partition 0", "send rice --partition 1"],
    { controls: "crash restart elect" });
  await expectCells("rice, offset 0 on B");
  await element.getByRole("combobox", { name: t("stage.partition") }).selectOption("orders-0");
  await expectCells("tea, offset 0 on A");
  const folded = element.getByRole("button", { name: t("stage.faults", { name: "B" }) });
  await folded.click();
  await fault("crash", "B").press("Enter");
  await expect(folded).toBeFocused();
  await toEnd();
  await folded.click();
  await expect(fault("restart", "B")).toBeInViewport({ ratio: 1 });
});

test("an embed starts from its stage, prints once played, and rests its faults when rewound",
  async ({ page, site }) => {
    const { element, button, fault, timeline, toEnd } = await openLesson({ page, site },
      '<klog-playground controls="crash" views="picture" script="send tea"></klog-playground>');
    const printsStage = async () => {
      await usePrintStyles(page);
      const isShown = await element.locator("[part=picture]").isVisible();
      await page.emulateMedia({ media: "screen" });
      return isShown;
    };
    await expect(button("play.start")).toBeVisible();
    expect(await printsStage()).toBe(false);
    await button("play.start").press("Enter");
    await expect(timeline).toBeFocused();
    await expect(fault("crash")).toBeEnabled();
    await toEnd();
    expect(await printsStage()).toBe(true);
    await timeline.press("ArrowLeft");
    await expect(fault("crash")).toBeDisabled();
  });

const CLUSTER = ["config replicas=3 fsync=off", "producer till --idempotent", "consumer kitchen",
  "send table1=ข้าวซอยไก่ --drop ack", "replicate", "resend", "poll", "process", "commit",
  "send rice --acks 1", "crash A", "elect C", "restart A", "isolate B"];
const GROUP = ["config partitions=3", "send table1=tea table2=rice",
  "consumer kitchen1 --group cooks", "consumer kitchen2 --group cooks", "rebalance", "poll",
  "process", "freeze kitchen2", "wait 46s", "rebalance"];

for (const width of [320, 1000]) {
  test(`a member's button thaws it, and the lines show the engine's state at ${width} px`, async (
    { page, site }) => {
    await page.setViewportSize({ width, height: 800 });
    const { element, fault, press, toEnd } =
      await open({ page, site }, GROUP, { controls: "freeze thaw rebalance" });
    const lines = () => element.locator("[data-wire][data-standing]").evaluateAll((all) =>
      all.map(({ dataset: { wire, standing } }) => `${wire} ${standing}`).sort());
    expect(await lines()).toEqual(["consumer:kitchen1 orders-0 owned",
      "consumer:kitchen1 orders-1 owned", "consumer:kitchen1 orders-2 owned",
      "consumer:kitchen2 orders-2 stale"]);
    const place = await fault("thaw", "kitchen2").boundingBox();
    await fault("thaw", "kitchen2").press("Enter");
    await expect(fault("freeze", "kitchen2")).toBeFocused();
    expect(await fault("freeze", "kitchen2").boundingBox()).toEqual(place);
    await press("rebalance");
    await toEnd();
    expect(await lines()).toEqual(["consumer:kitchen1 orders-0 owned",
      "consumer:kitchen1 orders-1 owned", "consumer:kitchen2 orders-2 owned"]);
  });
}

const TRANSACTION = ["topic bills", "producer till --transactional",
  "consumer kitchen --isolation read_committed", "txn begin", "send tea", "txn abort", "txn begin",
  "send rice", "send 40 --topic bills", "poll"];

test("a phone shows an open transaction, whom it holds up, and then its markers", async (
  { page, site }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  const { element, cells, sentence, press, toEnd, expectCells, t } =
    await open({ page, site }, TRANSACTION, { controls: "txn-commit" });
  const picture = element.locator("[part=picture]");
  const [aborted, abort] = ["tea, offset 0 on orders-0, in an aborted transaction",
    "abort, offset 1 on orders-0, marker"];
  await expectCells(aborted, abort, "rice, offset 2 on orders-0, in an open transaction",
    "40, offset 0 on bills-0, in an open transaction");
  await expect(picture.getByText(t("stage.reader.held"))).toBeVisible();
  await cells.first().click();
  await expect(sentence).toContainText("abort");
  const { height } = await picture.boundingBox();
  await press("txn-commit");
  await toEnd();
  await expectCells(aborted, abort, "rice, offset 2 on orders-0, in a committed transaction",
    "commit, offset 3 on orders-0, marker", "40, offset 0 on bills-0, in a committed transaction",
    "commit, offset 1 on bills-0, marker");
  await expect(picture.getByText("CompleteCommit")).toBeVisible();
  await expect(picture.getByText(t("stage.reader.held"))).toBeHidden();
  expect((await picture.boundingBox()).height).toBe(height);
});

for (const [lang, width, script] of [["th", 320, CLUSTER], ["en", 800, CLUSTER],
  ["th", 390, GROUP], ["th", 360, TRANSACTION]]) {
  test(`no label in ${lang} overlaps another or is clipped at ${width} px`, async (
    { page, site }) => {
    await page.setViewportSize({ width, height: 800 });
    const { element } = await open({ page, site }, script, { lang, controls: "crash restart" });
    const scrubber = element.getByRole("slider");
    for (let left = Number(await scrubber.inputValue()); left >= 0; left--) {
      expect(await element.locator("[part=picture] svg").first().evaluate((svg) => {
        const stage = svg.getBoundingClientRect();
        const texts = [...svg.querySelectorAll("text")].map((text) => {
          const { left: x, right, top, bottom } = text.getBoundingClientRect();
          return { text: text.textContent, x, right, y: (top + bottom) / 2 };
        }).filter(({ text }) => text);
        return texts.filter((a) => a.x < stage.left || a.right > stage.right || texts.some((b) =>
          a !== b && a.x < b.right - 1 && b.x < a.right - 1 && Math.abs(a.y - b.y) < 11));
      }), `event ${left}`).toEqual([]);
      await scrubber.press("ArrowLeft");
    }
  });
}
