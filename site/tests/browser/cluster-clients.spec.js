// The playground page's controls for clients, slow followers and topics.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { test } from "../support/fixture.js";
import { openLesson, openPlayground } from "../support/playground.js";

const GROUP = "Actions for group cooks";
const TILL = "Actions for till";

async function open(page, site) {
  const play = await openPlayground(page, `${site.url}en/playground.html`);
  const picture = play.element.getByRole("list", { name: "The cluster now" });
  const press = async (...names) => {
    for (const name of names) {
      await play.element.getByRole("button", { name: new RegExp(`^${name}`) }).first().click();
    }
  };
  const runUntil = async (text) => {
    await expect(picture).toContainText(text);
    await play.button("player.pause").click();
    await play.settled();
  };
  const choose = (name, value) => play.element.getByRole("combobox", { name }).selectOption(value);
  return { ...play, picture, press, runUntil, choose };
}

test("clients are killed and started from their menus on a phone", async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const { press, picture, script } = await open(page, site);
  await expect(picture).toContainText("Broker C is the group coordinator");
  await press(TILL, "Kill till");
  await expect(picture).toContainText("producer till: killed");
  await press(TILL, "Start till");
  await expect(picture).toContainText("producer till: 3/s");
  await press(GROUP, "Kill kitchen1");
  await expect(picture).toContainText("kitchen1: group cooks; killed");
  await press(GROUP, "Start kitchen1");
  await expect(script).toHaveValue(/kill kitchen1\n(wait .*\n)?consumer kitchen1 --group cooks /);
});

test("a group is stopped, reset and started, and reads again", async ({ page, site }) => {
  const { press, element } = await open(page, site);
  await press(GROUP, "Stop all");
  await press(GROUP, "Reset to earliest");
  await press(GROUP, "Start all");
  await expect(element.getByRole("button", { name: /processed twice/ })).toBeVisible();
});

test("a stuck consumer's menu leads to a dead-letter topic", async ({ page, site }) => {
  const { press, picture, runUntil, choose } = await open(page, site);
  await press(TILL, "Send a bad record");
  await runUntil("stuck on burnt");
  await press(GROUP, "Handle the error");
  expect(await violations(page)).toEqual([]);
  await choose("--on-error", "dead-letter");
  await expect(picture).toContainText(/orders-dlt: [^;]*log end 1/);
  await expect(picture).not.toContainText("stuck");
});

test("a follower is slowed and healed, and the topic changes in the run", async ({
  page, site,
}) => {
  const { press, picture, choose, script, element } = await open(page, site);
  await press("More faults of B", "Slow down B");
  await expect(picture).toContainText("broker B: slow by 5 s");
  await press("Heal B", "Settings", "Topic");
  await choose("min.insync.replicas", "1");
  await expect(script).toHaveValue(
    /slow B 5s\n(wait .*\n)?heal B\n(wait .*\n)?topic orders min.insync.replicas=1\n/);
  await expect(element.getByText("at least 1 in sync")).toBeVisible();
});

test("the control settings alone offers the producer and the cluster", async ({ page, site }) => {
  const { element } = await openLesson({ page, site },
    '<klog-playground loading="eager" preset="cluster"></klog-playground>');
  await element.getByRole("button", { name: "Settings" }).click();
  await expect(element.getByRole("group", { name: "Settings" }).getByRole("group"))
    .toHaveText([/^Producer/, /^Cluster/]);
  await expect(element.getByRole("button", { name: /^Actions for/ })).toHaveCount(0);
});
