// <klog-quote> under an author's own code blocks. copied-folder.spec.js runs it from a disk.

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { golden } from "../support/dist.js";
import { hear, test, watch } from "../support/element.js";
import { pattern, text } from "../support/messages.js";
import { policyIn } from "../support/policy.js";
import { downloads, quoteOn, statesOn } from "../support/quote.js";
import { missing } from "../support/server.js";
import { translatePage } from "../support/translator.js";

const STRICTEST = policyIn("site/content/en/authors.md");
const DEDUP = String(golden("07-idem.txt"));
const COMMAND = "klog idem-demo --resend";
const RESEND = "== ack หาย · producer ส่ง seq 7..9 ซ้ำ ==\n" +
  "คำตัดสิน      DUPLICATE · offset เดิม 7..9\nbase_offset   7";
const STALE = RESEND.replace(/7$/, "99");
const RECOVERY = String(golden("recovery.txt")).split("\n")[0];

const quote = (block, attributes = `run="${COMMAND}"`) =>
  `<pre><code>${block}</code></pre>\n<p><klog-quote ${attributes}></klog-quote></p>`;

test("one Run judges every quote of its command, with the small module @fast", async ({
  page, site, write,
}) => {
  const seen = await watch(page, site.url);
  const heard = await hear(page);
  await write({ tags: quote(RESEND) + quote(STALE, "") +
    quote(`$ npx kaen-log dedup-demo --resend=yes\n${RESEND}`, "") +
    quote(RECOVERY, 'run="klog recovery-demo"') }, { policy: STRICTEST });
  const [first, stale] = [quoteOn(page), quoteOn(page, 1)];
  await first.run.click();
  await expect(first.status).toHaveText("Identical: 3 lines, 145 bytes");
  await expect(stale.status).toHaveText("Differs at line 3 of the quote");
  await expect(stale.host.locator("dd")).toHaveText(["base_offset   99", "base_offset   7"]);
  expect(await statesOn(page)).toEqual(["same", "differs", "same", "idle"]);
  expect((await heard("result")).map(({ state }) => state)).toEqual(["same", "differs", "same"]);
  expect(await first.host.evaluate(({ result }) => result.text)).toBe(DEDUP);
  expect(downloads(site))
    .toEqual(["klog-demo.js", "klog-demos.lzma.wasm", "klog-quote.js", "klog-worker.js"]);
  expect(seen).toEqual([]);
});

test("a demo's quote follows changes, and has Watch and Files @ci", async ({
  page, site, write,
}) => {
  const seen = await watch(page, site.url);
  const semantics = DEDUP.split("\n")[0];
  const tags = quote(RESEND) + quote(RESEND, "") +
    quote(RESEND, `run="${COMMAND} --dir data"`) + quote(semantics, "");
  await write({ tags }, { policy: STRICTEST });

  await test.step("by keyboard, the reader's own flags change no other quote", async () => {
    const { status, command, marked, alert, reset } = quoteOn(page);
    const press = async (...keys) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    await press("Tab", "Enter");
    await expect(status).toHaveText(/^Identical/);
    await press("Tab", "Space");
    await expect(marked).toHaveText(RESEND.split("\n"));
    await expect(marked.first()).toBeInViewport();
    await press("Tab", "Tab", "Tab", "End");
    await page.keyboard.type(" --seq 3..4");
    await expect(status).toHaveText(text("en", "quote.edited"));
    await press("Enter");
    await expect(status).toHaveText("Your own flags: the quoted lines have changed");
    await expect(marked.last()).toHaveText("base_offset   3");
    expect(await statesOn(page)).toEqual(["own", "same", "idle", "idle"]);

    await command.fill("klog <img src=x>");
    await press("Enter");
    await expect(alert).toHaveText(/shell operator </);
    await expect(command).toBeFocused();
    await reset.press("Enter");
    await expect(status).toHaveText(/^Identical/);
    await expect(command).toHaveValue(COMMAND);
  });

  await test.step("no verdict outlives its block, its command or its place", async () => {
    const { host, run, status } = quoteOn(page);
    for (const [change, states] of [
      [(element) => element.parentNode.append(element), ["idle", "same"]],
      [(element) => { element.run = "klog dedup-demo --resend"; }, ["idle", "idle"]],
      [() => { document.querySelector("code").firstChild.data += "7"; }, ["idle", "same"]],
    ]) {
      await run.click();
      await expect.poll(() => statesOn(page)).toEqual(["same", "same", "idle", "idle"]);
      await host.evaluate(change);
      expect(await statesOn(page)).toEqual([...states, "idle", "idle"]);
      expect(await host.evaluate(({ result }) => result)).toBeNull();
    }
    await run.click();
    await expect(status).toHaveText(/^Differs/);
  });

  await test.step("only Watch loads the views and the whole engine, and it plays", async () => {
    const { host, run, watch: button } = quoteOn(page, 2);
    await run.click();
    await expect(quoteOn(page, 3).output).toBeVisible();
    await expect(quoteOn(page, 3).watch, "nothing happens in that section").toHaveCount(0);
    expect(downloads(site)).not.toContain("klog-views.js");
    await button.click();
    await expect(host.locator(".sentence")).toContainText("seq 7..9, and writes nothing");
    expect(downloads(site)).toEqual(expect.arrayContaining(["klog-views.js", "klog.lzma.wasm"]));
    await button.click();
    await expect(host.locator(".player")).toHaveCount(0);
  });

  await test.step("Files shows what the reader's own command wrote, in memory", async () => {
    const { host, run, output, files, command } = quoteOn(page, 2);
    const panel = host.getByRole("tabpanel");
    await run.click();
    await files.click();
    await expect(panel).toContainText(text("en", "files.intact", { size: 2039 }));
    await output.click();
    await command.fill("klog produce-demo --batches 1");
    await expect(files).toHaveCount(0);
    await command.press("Enter");
    await files.click();
    await expect(panel).toContainText(text("en", "files.intact", { size: 213 + 3 * 137 }));
    await host.getByRole("slider").press("ArrowLeft");
    await expect(panel).toContainText(text("en", "files.keeps", { kept: 487, dropped: 136 }));
  });

  expect(seen).toEqual([]);

  await test.step("a browser's translator changes the prose, and no block", async () => {
    const pre = `<pre>${RESEND}</pre>`;
    const tag = `<klog-quote run="${COMMAND}"></klog-quote>`;
    await write({ tags: `<p id="prose">Before</p>${pre}${tag}${pre}<p>${tag}</p>
      <div>${pre}<span class="copybtn">Copy</span></div>${tag}<pre id="hydrated"></pre>${tag}` });
    await expect(quoteOn(page, 3).run).toBeVisible();
    await page.locator("#hydrated").evaluate((old, html) => void (old.outerHTML = html), pre);
    await translatePage(page);
    await expect(page.locator("#prose")).toHaveText("Beforeo");
    await quoteOn(page).run.click();
    await expect.poll(() => statesOn(page)).toEqual(["same", "same", "same", "same"]);
  });
});

test("an author's mistake is an error, and nothing falls back to a default", async ({
  page, site, write,
}) => {
  const mistakes = [
    [quote(RESEND, ""), pattern("en", "quote.error.no-command")],
    [`<pre>a</pre><p>Words</p><klog-quote run="${COMMAND}"></klog-quote>`, /text between/],
    [quote("…"), /quotes no output/],
    [quote(RESEND, 'run="klog &lt;b&gt;"'), /shell operator/],
    [quote(RESEND, `run="klog '&lt;b&gt;'"`), /"<b>" is not a demo/],
    [quote(`$ klog idem-demo\n${RESEND}`), /different commands/],
  ];
  await write({ tags: mistakes.map(([html]) => html).join("") });
  for (const [at, [, message]] of mistakes.entries()) {
    await quoteOn(page, at).run.click();
    await expect(quoteOn(page, at).alert).toHaveText(message);
    if (at === 2) expect(downloads(site)).toEqual(["klog-demo.js", "klog-quote.js"]);
  }
  expect(new Set(await statesOn(page))).toEqual(new Set(["failed"]));
});

test("a download can be stopped, can fail, and can be tried again", async ({
  page, site, write,
}) => {
  let answer = () => new Promise(() => {});
  site.spoil(/\.wasm$/, (original) => answer(original));
  await write({ tags: quote(RESEND) });
  const { run, stop, status, alert } = quoteOn(page);
  await run.click();
  await expect.poll(() => downloads(site)).toContain("klog-demos.lzma.wasm");
  await stop.press("Enter");
  await expect(status).toHaveText(text("en", "run.stopped"));
  await expect(run).toBeFocused();
  answer = missing;
  await run.click();
  await expect(alert).toHaveText(/klog-demos\.lzma\.\w+\.wasm is missing/);
  answer = (original) => original;
  await run.click();
  await expect(status).toHaveText(/^Identical/);
});

for (const [name, writing, loaded] of [
  ["the one file", { by: "all" }, ["klog-demo.all.js"]],
  ["a demo that is loading the whole engine",
    { by: "module", tags: '<klog-demo demo="idem-demo" loading="eager"></klog-demo>' },
    ["klog-demo.mjs", "klog-quote.js", "klog-views.js", "klog-worker.js", "klog.lzma.wasm"]],
]) {
  test(`a quote needs no module of its own with ${name}`, async ({ page, site, write }) => {
    await write({ ...writing, tags: quote(RESEND) + (writing.tags ?? "") });
    await quoteOn(page).run.click();
    await expect(quoteOn(page).status).toHaveText(/^Identical/);
    expect(downloads(site)).toEqual(loaded);
  });
}

test("the bar stands close under its block, whatever the theme's margins", async ({
  page, write,
}) => {
  for (const style of ["", "* { margin: 0 }", "pre { margin: 30px }", "klog-quote { margin: 2em }",
    "* { margin: 0 } pre { margin: 2px }"]) {
    await write({ tags: quote(RESEND), head: `<style>${style}</style>` });
    const [block, bar] = [page.locator("pre"), quoteOn(page).host.getByRole("group")];
    const { y, height } = await block.boundingBox();
    const gap = (await bar.boundingBox()).y - y - height;
    expect(gap, style).toBeGreaterThanOrEqual(2);
    expect(gap, style).toBeLessThanOrEqual(4.5);
  }
});

test('loading="lazy" starts the engine, and runs nothing', async ({ page, write }) => {
  const heard = await hear(page);
  await write({ tags: quote(RESEND, `run="${COMMAND}" loading="lazy"`) });
  await expect.poll(() => heard("ready")).toHaveLength(1);
  await expect.poll(() => statesOn(page)).toEqual(["idle"]);
  expect(await heard("run")).toEqual([]);
});

const LOOKS = [["th", 320, "dark"], ["en", 320, "light"], ["en", 344, "light"],
  ["en", 354, "light"], ["en", 900, "dark"]];
for (const [lang, width, theme] of LOOKS) {
  test(`the bar keeps its height, and is accessible (${lang}, ${width} px, ${theme})`, async ({
    page, write,
  }) => {
    await page.setViewportSize({ width, height: 700 });
    const long = DEDUP.split("\n").slice(0, 40);
    const blocks = [long.join("\n"), [...long.slice(0, 12), "…", ...long.slice(-12)].join("\n")];
    await write({ lang, head: "<style>body { margin: 16px } pre { white-space: pre-wrap }</style>",
      tags: [...blocks, STALE].map((block) => quote(block, `run="${COMMAND}" theme="${theme}"`))
        .join("") });
    const heights = () => page.locator("klog-quote")
      .evaluateAll((hosts) => hosts.slice(0, 2).map(({ offsetHeight }) => offsetHeight));
    const { run, output } = quoteOn(page, 2, lang);
    await expect(run).toBeVisible();
    const before = await heights();
    await run.click();
    await expect.poll(() => statesOn(page)).toEqual(["same", "same", "differs"]);
    expect(await heights()).toEqual(before);
    await output.click();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect(await violations(page, "main")).toEqual([]);

    await page.emulateMedia({ media: "print" });
    expect(await heights()).toEqual([0, 0]);
  });
}
