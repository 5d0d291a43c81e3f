// The evidence tabs in a page. unit/evidence.test.js has their numbers.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { test } from "../support/fixture.js";
import { openLesson, openPlayground } from "../support/playground.js";

const SCRIPT = `config mode=kafka replicas=3 partitions=3 min.insync.replicas=3
topic __consumer_offsets min.insync.replicas=1
producer till retries=0
consumer cook --group cooks --rate 5/s
load 3/s
wait 10s
stop C
wait 30s`;

function evidenceOf(play) {
  const { element, t } = play;
  return {
    ...play,
    pane: element.getByRole("tabpanel"),
    axis: element.getByRole("slider", { name: t("player.clock") }),
    tab: (name) => element.getByRole("tab", { name: t(`evidence.tab.${name}`) }),
    menu: (key) => element.getByRole("combobox", { name: t(key) }),
    chart: (name) => element.getByRole("group", { name: t(`evidence.chart.${name}`), exact: true }),
  };
}

async function open(fixtures, script = SCRIPT) {
  await fixtures.page.emulateMedia({ reducedMotion: "reduce" });
  const play = evidenceOf(await openLesson(fixtures, `<klog-playground loading="eager"
    views="evidence" controls="run" script="${script}"></klog-playground>`));
  await play.axis.press("End");
  return play;
}

const distanceFromEnd = (pane) =>
  pane.evaluate(({ scrollHeight, scrollTop, clientHeight }) =>
    Math.round(scrollHeight - scrollTop - clientHeight));

test("the tabs work by keyboard, and follow the playhead @ci", async ({ page, site }) => {
  const { t, tab, pane, axis, chart, menu } = await open({ page, site });
  await expect(chart("under-replicated").locator("b")).toHaveText("4"); // with __consumer_offsets
  await tab("charts").press("ArrowLeft");
  await expect(tab("topics")).toBeFocused();
  const isr = pane.getByRole("row").nth(1).getByRole("cell").nth(4);
  await expect(isr).toHaveText("A,B");
  await axis.fill("9");
  await expect(isr).toHaveText("A,B,C");
  await tab("topics").press("ArrowLeft");
  await expect(pane).toContainText("Stable");
  await tab("groups").press("ArrowLeft");
  await expect(pane).not.toContainText("ERROR");
  await axis.press("End");
  await expect(pane).toContainText("ERROR");
  await menu("evidence.logs.client").selectOption({ label: "cook" });
  await expect(pane).not.toContainText("ERROR");
  const lines = pane.getByRole("listitem");
  await expect(lines.first()).not.toContainText(t("evidence.logs.application"));
  await expect(lines.last()).toContainText(t("evidence.logs.application"));
});

test("a running log follows its end until the reader scrolls up", async ({ page, site }) => {
  const { tab, pane, button, menu } = await open({ page, site });
  const lines = pane.getByRole("listitem");
  const awaitNewLine = async () => {
    const last = await lines.last().textContent();
    await expect(lines.last()).not.toHaveText(last);
  };
  await tab("logs").click();
  await menu("player.speed").selectOption("5");
  await button("run.run").click();
  await menu("evidence.logs.client").focus();
  await awaitNewLine();
  await expect(menu("evidence.logs.client")).toBeFocused();
  expect(await distanceFromEnd(pane)).toBe(0);

  await pane.press("Home");
  await expect(pane).toHaveJSProperty("scrollTop", 0);
  await awaitNewLine();
  await expect(pane).toHaveJSProperty("scrollTop", 0);
  await expect(pane).toBeFocused();
  expect(await distanceFromEnd(pane)).toBeGreaterThan(0);
});

test("the playground page repeats no chart, and its menu finds any", async ({ page, site }) => {
  const play = await openPlayground(page, `${site.url}en/playground.html`);
  const { tab, pane, chart, menu, button } = evidenceOf(play);
  await expect(chart("partition-lag")).toBeVisible();
  await expect(chart("lag")).toHaveCount(0);
  await pane.scrollIntoViewIfNeeded();
  await menu("evidence.go-to").selectOption("missing");
  await expect(chart("missing")).toBeInViewport();
  await tab("groups").click();
  await tab("charts").click();
  await expect(chart("missing")).toBeInViewport();
  await menu("evidence.go-to").selectOption("text");
  await expect(pane.getByRole("row", { name: /^Processed .*3\/s/ })).toBeVisible();
  await button("cluster.window.steps").click();
  await expect(pane).toHaveCount(0);
});

test("every tab is accessible, and fits a small phone", async ({ page, site }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  const { tab } = await open({ page, site });
  for (const name of ["charts", "logs", "groups", "topics"]) {
    await tab(name).click();
    const card = { fromShadowDom: ["klog-playground", ".evidence"] };
    expect(await violations(page, card)).toEqual([]);
    await expect(page.locator("html")).toHaveJSProperty("scrollWidth", 320);
  }
});
