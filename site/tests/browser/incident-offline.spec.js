// Without a network there is no recorded run, so the engine also plays the original incident.

import { expect } from "@playwright/test";

import { test as diskTest } from "../support/disk.js";
import { save, test as offlineTest } from "../support/offline.js";
import { playgroundOf } from "../support/playground.js";

const PAGE = "en/on-call-charged-twice.html";

async function solve(page) {
  const play = playgroundOf(page.locator("klog-playground"));
  await page.getByRole("tabpanel").waitFor();
  await page.getByRole("combobox", { name: "max.poll.records" }).selectOption({ label: "10" });
  await play.button("incident.test").click();
  await play.open("incident.script");
  await expect(page.getByRole("group", { name: play.t("play.script"), exact: true }))
    .toContainText("max.poll.records=10");
  return play;
}

diskTest("the single file plays an incident, and then its script", async ({ page, disk }) => {
  await page.goto(disk.singleURL(`#/${PAGE}`));
  const play = await solve(page);
  await page.getByRole("link", { name: play.t("incident.open-script") }).click();
  await expect(play.script).toHaveValue(/max\.poll\.records=10/);
});

offlineTest("a saved course plays an incident that was never opened", async ({ page, server }) => {
  await save(page, `${server.origin}/en/`, "en");
  await server.goDown();
  await page.goto(`${server.origin}/${PAGE}`);
  await solve(page);
});
