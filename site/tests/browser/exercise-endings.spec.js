// Each lesson's exercise, solved with its controls: "Solved" stands under a picture that shows it.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { playgroundOf } from "../support/playground.js";

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 664 };

const choose = (field, option) => (play) => play.field("combobox", field).selectOption(option);
const type = (role, field, text) => (play) => play.field(role, field).fill(text);
const fault = (control, broker) => (play) => play.fault(control, broker).click();
const click = (role, name) => ({ element }) => element.getByRole(role, { name }).first().click();
const set = (name, option) => ({ element }) =>
  element.getByRole("combobox", { name }).selectOption(option);

/** By lesson: what the last picture says, and the moves. A string is a control's button. */
const EXERCISES = {
  "primer": [/accounts processes tea and rice/,
    "replay", "poll", "process", choose("member", "accounts"), "poll", "process"],
  "09-partitions": [/rice and cancel in that order/, "poll", "add-partition"],
  "05-offsets": [/has committed past rice/,
    "poll", "process", "consumer", "poll", "process", "send", "poll", "commit", "consumer"],
  "10-groups": [/P0 moves to consumer kitchen2/,
    "process", "commit", "add-member", "leave"],
  "04-fetch": [/sends tea, rice and soup/, type("spinbutton", "min-bytes", "200"), "fetch-wait"],
  "03-produce": [/gets nothing new/, "send", "poll", "process", "crash", "restart", "send"],
  "07-idem": [/refuses tea/, "roll", "send", "restart"],
  "12-producer": [/4 of 4 records acknowledged/,
    click("button", "Settings"), set(/^linger/, "1000"), set(/^acks/, "all")],
  "08-replication": [/does not have tea/, fault("crash", "B"), "send", "wait", "crash",
    fault("restart", "B"), choose("broker", "B"), "elect-unclean"],
  "13-failures": [/C and A handed over/, fault("restart", "C"), "wait",
    ({ element }) => element.locator("[part=picture] [aria-expanded]").first().click(),
    click("button", /^Stop A/)],
  "11-transactions": [/keeps the offset pending/,
    "txn-abort", "begin", type("textbox", "record", "soup"), "send", "txn-offsets"],
  "01-batch": [/In all, 96 bytes/, type("textbox", "records", "tea rice soup --spacing 5s")],
  "02-segments": [/straight to offset 5/, "send", "roll", "send", "send", "send"],
  "06-compaction": [/removes the tombstone/,
    "delete", "roll", "compact", "poll", "process", set("Time", "25h"), "wait", "compact"],
  "recovery": [/rice and soup, although acknowledged, are lost/,
    click("button", /^rice/), click("radio", /139/), "flip"],
};

/** Waits for "Solved", and expects the words of the picture in that very frame. */
async function expectEnding({ element, t }, words) {
  const said = await element.evaluate(({ shadowRoot: root }, solved) => new Promise((resolve) => {
    const look = () => root.querySelector("[part=status]")?.textContent === solved
      ? resolve(root.querySelector(".sentence > p, [part=batch]")?.textContent)
      : requestAnimationFrame(look);
    look();
  }), t("play.solved"));
  expect(said).toMatch(words);
}

for (const [viewport, reducedMotion, tag] of [[PHONE, "reduce", ""],
  [LAPTOP, "reduce", " @exhaustive"], [PHONE, "no-preference", " @exhaustive"],
  [LAPTOP, "no-preference", " @exhaustive"]]) {
  test(`every exercise ends on its picture: ${viewport.width} px, motion ${reducedMotion}${tag}`,
    async ({ page, site }) => {
      test.slow();
      await page.setViewportSize(viewport);
      await page.emulateMedia({ reducedMotion });
      for (const [lesson, [words, ...moves]] of Object.entries(EXERCISES)) {
        await test.step(lesson, async () => {
          await page.goto(`${site.url}en/${lesson}.html#exercise`);
          const play = playgroundOf(page.locator("klog-playground[goal]"));
          await play.element.evaluate((host) => host.scrollIntoView());
          await expect(play.status).toHaveText(play.t("play.your-move"));
          for (const move of moves) {
            await (typeof move === "string" ? play.press(move) : move(play));
            await play.settled();
          }
          await expectEnding(play, words);
          for (const part of ["[part=picture], [part=batch]", ".onward"]) {
            await expect(play.element.locator(part)).toBeInViewport({ ratio: 0.99 });
          }
          await page.reload();
          await play.element.scrollIntoViewIfNeeded();
          await expectEnding(play, words);
        });
      }
    });
}
