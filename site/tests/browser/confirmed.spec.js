// The line that says that Kafka has confirmed an example.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { playgroundOf } from "../support/playground.js";

const MARK = /Confirmed on .*Kafka \d/;

test("the playground marks a confirmed example until it is changed", async ({ page, site }) => {
  await page.goto(`${site.url}en/playground.html`);
  const play = playgroundOf(page.locator("#playground-full"));
  const open = (name) =>
    play.element.getByRole("button", { name: play.t(`example.${name}.caption`) }).click();
  const marks = page.getByText(MARK).filter({ visible: true });
  await open("lost-ack-plain");
  await expect(marks).toHaveCount(1);
  await play.script.press("#");
  await expect(marks).toHaveCount(0);
  await open("snapshots"); // Kafka gives another result
  await expect(play.script).toHaveValue(/snapshots=on/);
  await expect(marks).toHaveCount(0);
});
