// The line that says that Kafka has confirmed an example.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { openStepMode } from "../support/playground.js";

const MARK = /Confirmed on .*Kafka \d/;

test("the playground marks a confirmed example until it is changed", async ({ page, site }) => {
  const play = await openStepMode(page, `${site.url}en/playground.html`);
  const open = (name) =>
    play.element.getByRole("button", { name: play.t(`example.${name}.caption`) }).click();
  const marks = page.getByText(MARK).filter({ visible: true });
  await open("lost-ack-plain");
  await expect(marks).toHaveCount(1);
  await play.script.press("#");
  await expect(marks).toHaveCount(0);
  await play.allExamples.click();
  await open("snapshots"); // Kafka gives another result
  await expect(play.script).toHaveValue(/snapshots=on/);
  await expect(marks).toHaveCount(0);
});
