// The cluster view reaches the pages and elements that have it, and no others.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { expect } from "@playwright/test";

import { dist } from "../support/dist.js";
import { bytesOf, fileOf, folder, pageOf } from "../support/element.js";
import { listen, test } from "../support/fixture.js";
import { pages } from "../support/pages.js";
import { openLesson, serveLesson } from "../support/playground.js";
import { exhaustiveIf } from "../support/tier.js";

const element = (attributes) => `<klog-playground loading="eager" ${attributes}></klog-playground>`;
const viewScripts = ({ requests }) =>
  requests.flatMap((path) => /klog-(views|cluster)\./.exec(path)?.[1] ?? []);
/** Its code and its messages both have these keys. */
const hasCluster = (text) => /cluster\.(charts|window)\./.test(text);
const expectCluster = (page) => expect(page.getByText("Slowest ack").first()).toBeVisible();

test("only the pages that have a cluster or a tool carry its code and messages", () => {
  const hasTool = /<klog-(audit|inspector)|<section class="http"|<div class="marks"/;
  for (const { file, html } of pages.filter((each) => !hasTool.test(each.html))) {
    const script = readFileSync(join(dist, /assets\/page[\w.-]+\.js/.exec(html)[0]), "utf8");
    const shows = /<klog-playground [^>]*(views="[^"]*cluster|data-layout="window")/.test(html);
    expect([hasCluster(script), hasCluster(html)], file).toEqual([shows, shows]);
  }
  for (const name of ["klog-demo.js", "klog-views.mjs", fileOf("klog-views", ".js")]) {
    expect(hasCluster(bytesOf(name)), name).toBe(false);
  }
});

test("an embed fetches it when it gets the view, and not before", async ({ page, site }) => {
  const play = await openLesson({ page, site }, element('preset="workbench"'));
  await play.press("send");
  expect(viewScripts(site)).toEqual(["views"]);
  await play.element.evaluate((host) => host.setAttribute("preset", "leader-killed"));
  await expectCluster(page);
  expect(viewScripts(site)).toEqual(["views", "cluster"]);
});

for (const by of ["classic", "module", "all"]) {
  test(`the ${by} script shows it under a strict CSP`, exhaustiveIf(by !== "classic"),
    async ({ page, site }) => {
      const messages = listen(page);
      serveLesson(site, { "index.html": pageOf({ by, head: '<link rel="icon" href="/favicon.svg">',
        tags: element('preset="cluster" views="script,Cluster"') }) });
      await page.goto(`${site.url}lesson/index.html`);
      await expectCluster(page);
      expect(viewScripts(site)).toEqual(by === "all" ? [] : ["cluster"]);
      expect(messages.filter((message) => !/worker/i.test(message))).toEqual([]);
    });
}

test("it works in the page for iframes, and from a disk", async ({ page, site }, info) => {
  await page.goto(`${site.url}embed.html#preset=cluster&loading=eager&lang=en`);
  await expectCluster(page);
  const file = info.outputPath("lesson.html");
  writeFileSync(file, pageOf({ files: `${pathToFileURL(folder)}/`, sealed: false,
    tags: element('preset="cluster"') }));
  await page.goto(pathToFileURL(file).href);
  await expectCluster(page);
});

test("a failed download says so, and Run tries again", async ({ page, site }) => {
  let isDown = true;
  site.spoil(/klog-cluster/, (answer) => isDown ? { ...answer, status: 503 } : answer);
  const play = await openLesson({ page, site }, element('preset="cluster"'));
  await expect(play.alert).toContainText("503");
  isDown = false;
  await play.button("run.run").click();
  await expectCluster(page);
});
