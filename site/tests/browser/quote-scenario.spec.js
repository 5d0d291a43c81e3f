// <klog-quote> under the blocks of an author's own scenario. copied-folder.spec.js runs one from a
// disk.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { chapters, htmlOf, withChangedDigit } from "../support/book.js";
import { runCommand } from "../support/command.js";
import { test, watch } from "../support/element.js";
import { text } from "../support/messages.js";
import { makeFolder } from "../support/pack.js";
import { policyIn } from "../support/policy.js";
import { downloads, quoteOn, statesOn } from "../support/quote.js";
import { sample } from "../support/tier.js";

const STRICTEST = policyIn("site/content/en/authors.md");
const PLAY = 'run="klog play"';
const FETCH = "> fetch 0 --max-wait 500ms\n" +
  "  broker    parks the fetch until it has 1 byte to return, for at most 500 ms";
const WAKES = "> send tea\n…\n  broker    wakes the fetch from offset 0, and returns 71 bytes\n…";

const quote = (block, attributes = "") =>
  `<pre>${block}</pre>\n<klog-quote ${attributes}></klog-quote>`;
const commands = (...lines) => lines.map((line) => `> ${line}\n…`).join("\n");

test("one Run judges every quote of its scenario, without the views @fast", async ({
  page, site, write,
}) => {
  const seen = await watch(page, site.url);
  await write({ tags: quote(FETCH, PLAY) + quote(WAKES) +
    quote("base_offset   7", 'run="klog dedup-demo --resend"') + quote("> roll") +
    quote(FETCH, PLAY) }, { policy: STRICTEST });
  await quoteOn(page, 1).run.click();
  await expect(quoteOn(page).status).toHaveText("Identical: 2 lines");
  await expect(quoteOn(page, 1).status).toHaveText("Identical: 2 lines, with 7 left out");
  await expect(quoteOn(page, 3).status).toHaveText("Differs at line 1 of the quote");
  expect(await statesOn(page)).toEqual(["same", "same", "idle", "differs", "idle"]);
  await quoteOn(page, 2).run.click();
  await expect(quoteOn(page, 2).status).toHaveText(/^Identical/);
  expect(downloads(site))
    .toEqual(["klog-demo.js", "klog-quote.js", "klog-worker.js", "klog.lzma.wasm"]);
  expect(seen).toEqual([]);
});

test("a scenario's quote can be edited, and has Watch and Files @ci", async ({
  page, site, write,
}) => {
  const seen = await watch(page, site.url);
  await write({ tags: quote(FETCH, PLAY) + quote(WAKES) + quote(commands("show log")) +
    quote(commands("send rice")) }, { policy: STRICTEST });

  await test.step("the reader's own commands change no other quote", async () => {
    const { host, run, output, command, status, marked, alert, reset } = quoteOn(page, 1);
    const printed = host.locator("[part=output]");
    await run.click();
    await output.click();
    await expect(command).toHaveValue("fetch 0 --max-wait 500ms\nsend tea");
    await expect(marked).toHaveText([/send tea/, /wakes the fetch/]);

    await command.fill("fetch 0 --max-wait 500ms\nwait 1s");
    await expect(status).toHaveText(text("en", "quote.edited-commands"));
    await command.press("Control+Enter");
    await expect(status).toHaveText("Your own commands");
    await expect(printed).toHaveText(/^> wait 1s\s.* after 500 ms/s);
    expect(await statesOn(page)).toEqual(["same", "own", "same", "same"]);

    await command.fill(`fetch 0 --max-wait 500ms\nsend tea\n${"show log\n".repeat(9)}`);
    await run.click();
    await expect(marked).toHaveText("> show log");
    await expect(marked).toBeInViewport();

    await command.fill("fetch 0\nresend");
    await run.click();
    await expect(printed).toHaveText(/^> fetch 0\s.*ERROR +there is nothing to resend/s);
    await command.fill("fetch 0\nsned <b>");
    await run.click();
    await expect(alert).toHaveText('Line 2: unknown command "sned": did you mean send?');
    await reset.click();
    await expect(status).toHaveText(/^Identical/);
  });

  await test.step("Watch plays a block from its start, and Files has its end", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { host, run, watch: watchTab, files } = quoteOn(page, 1);
    await run.click();
    await watchTab.click();
    await expect(host.locator(".sentence")).toContainText("The fetch was waiting");
    await host.getByRole("slider").press("Home");
    await expect(host.locator(".sentence")).toContainText(text("en", "quote.before"));
    await expect(host.locator("[part=picture]")).toContainText("fetch waits");
    const next = quoteOn(page, 2);
    await next.watch.click();
    await expect(next.host.locator(".sentence")).toContainText(text("en", "quote.still"));

    await files.click();
    const saved = page.waitForEvent("download");
    await host.getByRole("button", { name: text("en", "files.download") }).click();
    await expect(host.getByRole("tabpanel"))
      .toContainText(text("en", "files.intact", { size: 71 }));
    expect(readFileSync(await (await saved).path()).includes("tea")).toBe(true);
  });

  expect(seen).toEqual([]);
});

test("in Kafka mode, Watch shows the cluster, and ends on its headline", async ({
  page, write,
}) => {
  await write({ tags: quote(commands("kill A", "wait 15s"),
    `${PLAY} setup="config mode=kafka replicas=3 partitions=3\nload 3/s\nwait 5s"`) });
  const { host, run, watch: watchTab } = quoteOn(page);
  await run.click();
  await watchTab.click();
  await expect(host.locator(".sentence")).toContainText("Writes stalled", { timeout: 30_000 });
  await expect(host.locator("[part=picture]")).toContainText("new leader");
});

test("a mistake fails its own quote and those that the run does not reach", async ({
  page, write,
}) => {
  await write({ tags: quote(FETCH, PLAY) + quote(commands("expect log=rice")) + quote(WAKES) +
    quote(commands("roll", "sned tea")) + quote(commands("roll")) +
    quote(FETCH, 'run="klog play a.klog"') + quote(FETCH, `${PLAY} setup="resend"`) });
  const alertOf = (at) => quoteOn(page, at).alert;
  await quoteOn(page, 3).run.click();
  await expect(alertOf(1)).toHaveText(/^Line 1 of the quote: log: expected rice/);
  await expect(alertOf(3)).toHaveText(/^Line 3 of the quote: unknown command "sned"/);
  await expect(alertOf(4)).toContainText(text("en", "quote.error.other-quote"));
  expect(await statesOn(page))
    .toEqual(["same", "failed", "same", "failed", "failed", "idle", "idle"]);
  await quoteOn(page, 5).run.click();
  await expect(alertOf(5)).toHaveText(/reads no file/);
  await quoteOn(page, 6).run.click();
  await expect(alertOf(6)).toHaveText(/^The setup's "resend": there is nothing to resend/);
});

test("a verdict goes when a command above it changes", async ({ page, write }) => {
  await write({ tags: quote(FETCH, PLAY) + quote(WAKES) + quote(commands("roll")) });
  await quoteOn(page).run.click();
  await expect.poll(() => statesOn(page)).toEqual(["same", "same", "same"]);
  await quoteOn(page, 1).host.evaluate((host) => { host.setup = "send rice"; });
  await expect.poll(() => statesOn(page)).toEqual(["same", "idle", "idle"]);
  await quoteOn(page, 2).run.click();
  await expect.poll(() => statesOn(page)).toEqual(["same", "differs", "same"]);
});

for (const [lang, width, theme] of [["th", 320, "dark"], ["en", 900, "light"]]) {
  test(`its panels are accessible (${lang}, ${width} px, ${theme})`, async ({ page, write }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await write({ lang, head: "<style>body { margin: 16px } pre { white-space: pre-wrap }</style>",
      tags: quote(FETCH, PLAY) + quote(WAKES, `theme="${theme}"`) });
    const { host, run, output, watch: watchTab } = quoteOn(page, 1, lang);
    await run.click();
    for (const [tab, part] of [[output, "command"], [watchTab, "picture"]]) {
      await tab.click();
      await expect(host.locator(`[part=${part}]`)).toBeVisible();
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      expect(await violations(page, "main")).toEqual([]);
    }
  });
}

for (const isKafkaMode of [false, true]) {
  const mode = isKafkaMode ? "Kafka mode" : "step mode";
  test(`the page and the check agree on the course's scenarios in ${mode}`, async ({
    page, write,
  }) => {
    test.slow();
    const book = sample(chapters.filter((chapter) => chapter.isKafkaMode === isKafkaMode))
      .map(({ run, blocks }) =>
        ({ run, blocks: blocks.map((block, i) => i === 1 ? withChangedDigit(block) : block) }));
    const tags = book.map(htmlOf).join("");
    const cwd = makeFolder();
    writeFileSync(join(cwd, "a.html"), tags);
    const { stderr } = runCommand(["check", "a.html"], { cwd });
    const quotedLines = [...stderr.matchAll(/^a\.html:(\d+): the quote is stale/gm)]
      .map(([, line]) => tags.split("\n")[line - 1].replace(/<\/code>.*/, ""));

    await write({ tags });
    const found = await page.locator("klog-quote").evaluateAll(async (hosts) => {
      for (const host of hosts) if (host.hasAttribute("run")) await host.run();
      return hosts.filter(({ state }) => state !== "same").map((host) => {
        const line = /at line (\d+)/.exec(host.result.words)[1];
        return host.previousElementSibling.textContent.split("\n")[line - 1];
      });
    });
    expect(quotedLines.length).toBeGreaterThan(0.8 * book.length);
    expect(found.map((line) => line.replaceAll("&", "&amp;").replaceAll("<", "&lt;")))
      .toEqual(quotedLines);
  });
}
