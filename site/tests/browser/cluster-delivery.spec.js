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

test("no page carries its code or messages, and nor do the scripts that every page loads", () => {
  for (const { file, html } of pages) {
    const scripts = html.match(/assets\/(page|messages)\.[\w.]+\.js/g)
      .map((path) => readFileSync(join(dist, path), "utf8"));
    expect([html, ...scripts].map(hasCluster), file).toEqual([false, false, false]);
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
