// What <klog-demo> shows of a run: its lines and their verdicts, its bytes and its stage.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { violations } from "../support/axe.js";
import { golden } from "../support/dist.js";
import { FALLBACK, elementOn, tag, test } from "../support/element.js";
import { misfits } from "../support/fit.js";
import { identical, verdict } from "../support/fixture.js";
import { TEXT, faint } from "../support/inks.js";
import { pattern, text } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";
import { changed } from "../support/server.js";
import { settled } from "../support/use.js";

/** @import { Locator } from "@playwright/test" */

/** Returns the golden file of a language. */
const goldenIn = (lang, name) => lang === "th" ? golden(name)
  : readFileSync(new URL(`../../../engine/demo/golden/en/${name}`, import.meta.url));

/** Opens or closes a panel. @param {Locator} host */
const toggle = (host, lang, key) => host.getByText(text(lang, key), { exact: true }).click();

/** @param {Locator} host */
const tab = (host, lang) => host.getByRole("button", { name: text("en", `demo.tab.${lang}`) });

/** Returns the bytes that the hex dump shows. @param {Locator} host */
async function dumped(host) {
  const rows = (await host.locator("[part=bytes] pre").textContent()).split("\n");
  return Buffer.from(rows.map((row) => row.slice(10, 57)).join("").replaceAll(" ", ""), "hex");
}

test("a run is shown accessibly, in either language, and with other flags @ci", async ({
  page, write,
}) => {
  const attributes = [
    'demo="produce" lang="th"',
    'demo="recovery" lang="en"',
    'demo="recovery" lang="th"',
    'demo="dedup" section="resend" seq="3..5"',
    'demo="dedup" section="resend" lang="en" preview',
    'demo="dedup" section="resend" lang="en" preview seq="3..4"',
    'demo="dedup" section="resend" lang="en" resend="false"',
  ];
  await write({ lang: "th", tags: attributes.map((each) => tag(each)).join("") });

  await test.step("everything has a name and a role, before a run and after it", async () => {
    const { host, run, reset, status, flags, flag } = elementOn(page, 0, "th");
    const group = host.getByRole("group").first();
    await expect(group).toHaveAccessibleName(/produce/);
    expect(await violations(page)).toEqual([]);
    await run.click();
    await expect(status).toHaveText(identical("th", "produce"));
    await expect(reset).toBeVisible();
    await flags.click();
    for (const name of ["--acks", "--batches", "--truncate-tail", "--now-ms"]) {
      await expect(flag(name)).toHaveCount(1);
    }
    await expect(flag("--batches")).toHaveAccessibleDescription(/64/);
    await settled(page);
    expect(await violations(page)).toEqual([]);
  });

  await test.step("an English element has the Thai a tab away, and returns the Thai", async () => {
    const { host, run, status, output } = elementOn(page, 1);
    const [english, thai] = ["en", "th"].map((lang) => goldenIn(lang, "recovery.txt"));
    await run.click();
    await expect(status).toHaveText(identical("en", "recovery"));
    await expect(output).toContainText("Recovery scans 6 batches.");
    await expect(output).not.toContainText(/[ก-๛]/);
    await host.getByRole("switch", { name: text("en", "demo.exact") }).check();
    for (const [lang, want] of [["th", thai], ["en", english]]) {
      await tab(host, lang).click();
      await expect(tab(host, lang)).toHaveAttribute("aria-pressed", "true");
      await expect(output).toHaveAttribute("lang", lang);
      await expect(status).toHaveText(verdict("en", "same", { bytes: want.length }));
      expect(await output.textContent()).toBe(want.toString());
      expect(await host.evaluate(({ result }) => result.text)).toBe(thai.toString());
    }
    const second = elementOn(page, 2, "th");
    await second.run.click();
    await expect(second.output).toContainText("scan ไป 6 batch");
    await expect(second.host.getByRole("group", { name: text("th", "demo.language") }))
      .toHaveCount(0);
  });

  await test.step("Watch plays the reader's flags", async () => {
    const { host, status, tab: tabOf } = elementOn(page, 3, "th");
    const timeline = host.getByRole("slider", { name: text("th", "player.timeline") });
    await expect(timeline).toHaveCount(0);
    await tabOf("watch").click();
    await expect(status).toHaveText(pattern("th", "demo.own"));
    await timeline.press("End");
    await playgroundOf(host, "th").choose("play.tools");
    await host.getByRole("button", { name: text("th", "player.state") }).click();
    await expect(host.getByRole("listitem").filter({ hasText: "3..5" }).first()).toBeVisible();
  });

  await test.step("a preview of other flags is labelled, as is an omitted section", async () => {
    const [plain, other, off] = [4, 5, 6].map((at) => elementOn(page, at));
    const label = pattern("en", "demo.preview-of-others", { flags: "--seq=7..9" });
    await expect(other.host.getByText(label)).toBeVisible();
    await expect(plain.host.locator("[part=output]")).toBeVisible();
    await expect(page.getByText(pattern("en", "demo.preview-of-others"))).toHaveCount(1);
    await other.run.click();
    await expect(other.host.locator("[part=output]")).toContainText("3..4");
    await expect(page.getByText(pattern("en", "demo.preview-of-others"))).toHaveCount(0);
    await off.run.click();
    await expect(off.status).toContainText(text("en", "demo.detail.left-out"));
  });
});

// `source` is the start of the line as the bundle spells it. Its fifth byte becomes "X".
for (const [pageLang, lang, line, source] of [
  ["en", "en", "Recovery scans 6 batches.", "Recovery scans 6"],
  ["en", "th", "scan ไป 6 batch", String.raw`scan \u0E44\u0E1B 6`],
  ["th", "th", "scan ไป 6 batch", String.raw`scan \u0E44\u0E1B 6`],
]) {
  test(`one changed byte of the ${lang} golden text differs under lang="${pageLang}"`,
    async ({ page, site, write }) => {
      site.spoil(/klog-demo\.all\.js$/, changed(source, 4, 0x58));
      await write({ by: "all", sealed: false, tags: tag(`demo="recovery" lang="${pageLang}"`) });
      const { host, run, status, output, read } = elementOn(page, 0, pageLang);
      await run.click();
      await expect(status).toHaveText(pattern(pageLang, "demo.differs"));
      await expect(status).toContainText(text(pageLang, "diff.position",
        { byte: goldenIn(lang, "recovery.txt").indexOf(line) + 5, line: 7, column: 5 }));
      expect(await read("state")).toBe("differs");
      await expect(output).toHaveAttribute("lang", lang);
      await expect(host.getByRole("definition"))
        .toContainText([`${line.slice(0, 4)}X${line.slice(5)}`, line.slice(5)]);
      await expect(host.locator("mark")).toHaveText(["X", line[4].replace(" ", "␠")]);
      await expect(output.locator("[data-state=differs]"))
        .toHaveText([`${text(pageLang, "demo.line.differs")} ${line}`]);
    });
}

test("preview shows the golden text without the engine, and a run confirms each line",
  async ({ page, site, write }) => {
    await write({ tags: tag('demo="recovery" section="restart" preview') });
    const { host, run, reset, status, output, read, set } = elementOn(page);
    const confirmed = output.locator("[data-state=same]");
    await expect(output).toContainText("The scan finds producer ids [1000].");
    await expect(host.getByText(FALLBACK)).toBeHidden();
    await expect(confirmed).toHaveCount(0);
    expect([await read("state"), await read("result")]).toEqual(["idle", null]);
    expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
    await run.click();
    await expect(status).toHaveText(identical("en"));
    await expect(confirmed).toHaveCount(4);
    await reset.click();
    await expect(confirmed).toHaveCount(0);
    await expect(output).toBeVisible();
    await set({ preview: "false" });
    await expect(output).toBeHidden();
    await expect(host.getByText(FALLBACK)).toBeVisible();
  });

test("with other flags, lines are labelled as changed, added or not printed",
  async ({ page, write }) => {
    await write({ tags: tag('demo="produce" lang="en" batches="4" truncate-tail="false"') });
    const { run, status, output } = elementOn(page);
    await run.click();
    await expect(status).toHaveText(pattern("en", "demo.own"));
    const label = (state) => text("en", `demo.line.${state}`);
    await expect(output.getByText("The frame is 190 bytes")).toHaveAttribute("data-state", "same");
    await expect(output.getByText("The log end offset is now"))
      .toHaveText(`${label("changed")} The log end offset is now 14.`);
    await expect(output.getByRole("row").filter({ hasText: label("added") }).getByRole("cell"))
      .toHaveText([`${label("added")} 3`, "5", "9", "14", "0"]);
    await expect(output.getByText("Recovery scans")).toContainText(label("removed"));
  });

test("the verdict and the hex dump cover the whole output, or only the chosen section",
  async ({ page, write }) => {
    await write({ lang: "th", tags: tag('demo="produce"') + tag('demo="produce" section="acks"') });
    const file = golden("03-produce.txt");
    const acks = file.toString().split("\n\n").find((section) => section.startsWith("== acks"));
    for (const [at, want, sections] of [[0, file, 6], [1, Buffer.from(acks), 1]]) {
      const { host, run, status, output } = elementOn(page, at, "th");
      await run.click();
      await expect(status).toHaveText(verdict("th", "same", { bytes: want.length }));
      await expect(output.getByText(/^== /)).toHaveCount(sections);
      await toggle(host, "th", "demo.bytes");
      expect(await dumped(host)).toEqual(want);
      expect(await host.evaluate(({ result }) => result.text)).toBe(file.toString());
    }
  });

test("an invalid flag opens the panel, and its field gets the error and the focus",
  async ({ page, write }) => {
    await write({ lang: "th", tags: tag('demo="dedup" seq="9..7"') });
    const { host, run, status, flag } = elementOn(page, 0, "th");
    const error = pattern("th", "demo.invalid.range", { value: "9..7" });
    await run.click();
    await expect(status).toHaveText(text("th", "demo.invalid", { flag: "--seq" }));
    await expect(flag("--seq")).toBeFocused();
    await expect(flag("--seq")).toHaveAccessibleDescription(error);
    await expect(host.getByText(error)).toBeVisible();
    await flag("--seq").fill("7..9");
    await expect(flag("--seq")).toHaveAttribute("aria-invalid", "false");
    await flag("--seq").press("Enter");
    await expect(status).toHaveText(identical("th", "dedup"));
  });

test("open panels stay open, and show the next run", async ({ page, write }) => {
  await write({ tags: tag('demo="dedup"') });
  const { host, run, status, flags, flag } = elementOn(page);
  await run.click();
  await toggle(host, "en", "demo.bytes");
  expect(await dumped(host)).toEqual(goldenIn("en", "07-idem.txt"));
  await flags.click();
  await flag("--seq").fill("21..29");
  await run.click();
  await expect(status).toHaveText(pattern("en", "demo.own"));
  expect((await dumped(host)).toString()).toContain("21..29");
});

test("with every panel open, nothing is cut off at 320 pixels or too faint in either theme",
  async ({ page, write }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    for (const [name, theme] of [["produce", "light"], ["dedup", "dark"]]) {
      await write({ tags: tag(`demo="${name}" lang="en" theme="${theme}"`) });
      const { host, run, tab: tabOf } = elementOn(page);
      const check = async (what) => {
        await settled(page);
        expect.soft(await page.evaluate(misfits), `${name}, ${what}`).toEqual([]);
        expect.soft(await page.evaluate(faint, TEXT), `${name}, ${what}, ${theme}`).toEqual([]);
      };
      await run.click();
      for (const key of ["demo.bytes", "run.flags"]) await toggle(host, "en", key);
      await check("Output");
      await tabOf("watch").click();
      await host.getByRole("slider").press("End");
      await check("Watch");
      await tabOf("files").click();
      await host.getByRole("slider").press("ArrowLeft");
      await check("Files");
    }
  });
