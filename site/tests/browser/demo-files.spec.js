// The Files tab of a demo. unit/files-panel.test.js has its sentence for each kind of damage.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { download } from "../support/download.js";
import { test } from "../support/fixture.js";
import { text } from "../support/messages.js";

const NAME = "00000000000000000000.log";
/** What klog produce-demo --dir wrote. Its batch at offset 10 begins at byte 1004. */
const segment = readFileSync(
  new URL(`../../../scripts/check/compat/testdata/v1/demo/produce/${NAME}`, import.meta.url));
const t = (key, values) => text("en", key, values);
const INTACT = t("files.intact", { size: 1415 });

async function openFiles({ page, site }, index = 0) {
  await page.goto(`${site.url}en/demos.html`);
  const card = page.locator("klog-demo").nth(index);
  await card.getByRole("tab", { name: t("tab.files") }).click();
  const panel = card.getByRole("tabpanel", { name: t("tab.files") });
  const slider = panel.getByRole("slider", { name: t("files.cut") });
  await slider.waitFor();
  const button = (name) => panel.getByRole("button", { name });
  return { panel, slider, button, sentence: panel.getByRole("status"),
    byte: (name) => panel.getByRole("option", { name }),
    save: () => download(button(t("files.download"))) };
}

test("a reader flips, cuts, downloads and undoes @ci", async ({ page, site }) => {
  const { panel, slider, button, sentence, byte, save } = await openFiles({ page, site });
  await expect(sentence).toHaveText(INTACT);
  expect(await save()).toEqual({ name: NAME, data: segment });

  await button("Batch 10, 137 bytes").click();
  await byte("Byte 1,021, crc").click();
  await expect(sentence).toContainText(t("files.keeps", { kept: 1004, dropped: 411 }));
  await expect(button("Batch 10: CRC")).toBeVisible();
  await expect(button("Batch 12: intact")).toHaveAccessibleName(/dropped by recovery/);

  await slider.fill("1200");
  await expect(sentence).toContainText(t("files.keeps", { kept: 1004, dropped: 196 }));
  await expect(button("Batch 11: torn")).toHaveAttribute("aria-pressed", "true");
  const damaged = Buffer.from(segment.subarray(0, 1200));
  damaged[1021] ^= 1;
  expect(await save()).toEqual({ name: NAME, data: damaged });
  expect(await violations(page, "klog-demo")).toEqual([]);

  const files = panel.getByRole("combobox", { name: t("files.file") });
  await files.selectOption(NAME.replace("log", "index"));
  await expect(panel.getByText(t("files.empty"))).toBeVisible();
  await files.selectOption(NAME);

  await button(t("files.undo")).click();
  await expect(sentence).toContainText(t("files.keeps", { kept: 1004, dropped: 411 }));
  await button(t("files.undo")).click();
  await expect(sentence).toHaveText(INTACT);
  await expect(button(t("files.undo"))).toBeDisabled();
});

test("the keyboard reaches every batch and byte in a few tab stops", async ({ page, site }) => {
  const { button, sentence, byte } = await openFiles({ page, site });
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await button(t("files.download")).focus();
  await press("Tab", "End", "ArrowLeft");
  await expect(button("Batch 11, 137 bytes")).toBeFocused();

  await press("Tab", "ArrowLeft"); // the slider
  await expect(sentence).toContainText(t("files.keeps", { kept: 1278, dropped: 136 }));
  await press("Tab", "Enter"); // Undo
  await expect(sentence).toHaveText(INTACT);

  await press("Tab", "Home", "ArrowLeft", "Space"); // the last byte of the batch before
  await expect(sentence).toContainText(t("files.why.crc", { place: "offset 11" }));
  await expect(byte("Byte 1,277, headersCount: 01")).toHaveAttribute("aria-selected", "true");
  await expect(byte("Byte 1,277")).toBeInViewport();
});

test("on a phone, damage moves nothing and its sentence is in view", async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  const { slider, sentence, byte } = await openFiles({ page, site });
  const offset = byte("Byte 6, baseOffset"); // it has the longest sentence
  await slider.evaluate((input) => input.closest("label").scrollIntoView());
  const places = () => Promise.all([slider.boundingBox(), offset.boundingBox()]);
  const before = await places();
  await offset.click();
  await expect(sentence).toContainText(t("files.kafka-differs"));
  expect(await places()).toEqual(before);
  for (const part of [slider, sentence, offset]) await expect(part).toBeInViewport({ ratio: 0.99 });
});

test("an older segment and an index say what they are", async ({ page, site }) => {
  const { panel, sentence, byte } = await openFiles({ page, site }, 1);
  const files = panel.getByRole("combobox", { name: t("files.file") });
  await expect(files).toHaveValue(`idem/${NAME}`);
  await files.selectOption("idem-256/00000000000000000002.log");
  await byte("Byte 17, crc").click();
  await expect(sentence).toContainText(t("files.older.damaged"));

  await files.selectOption("idem-256/00000000000000000002.timeindex");
  await expect(panel.getByText("time index entry: timestamp 1700000000000, offset 2"))
    .toBeVisible();
  await expect(panel.getByRole("slider")).toHaveCount(0);
});
