// Pages that are put together from the code in the guide for authors, and nothing else, work.

import { expect } from "@playwright/test";

import { EVERYTHING, bare, bytesOf, elementOn, put, shared, test, watch }
  from "../support/element.js";
import { identical, languages } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { playgroundOf } from "../support/playground.js";

/** Returns the guide's code blocks, each by a piece of its text, and the files to download. */
async function guide(page, site, lang) {
  await page.goto(`${site.url}${languages[lang].path}authors.html`);
  const blocks = await page.locator("pre.code").allInnerTexts();
  const code = (piece) => {
    const found = blocks.filter((block) => block.includes(piece));
    expect(found, `code with ${piece}`).toHaveLength(1);
    return found[0].replaceAll("https://example.org/kaen-log/", site.url).trim();
  };
  const folder = page.locator("table", { has: page.locator('a[href*="klog-worker"]') });
  const files = await folder.locator("a[download]")
    .evaluateAll((links) => links.map(({ href }) => href));
  return { code, files };
}

/** Returns the script tag of the quick start's page. */
const scriptIn = (code) => /^<script .*/m.exec(code("<!doctype html>"))[0];

const pageWith = (lang, ...code) => `<!doctype html>
<html lang="${lang}"><meta charset="utf-8"><title>My lesson</title>
<h1>My lesson</h1>
${code.join("\n")}`;

const playgroundOn = (root, lang, at = 0) =>
  playgroundOf(root.locator("klog-playground").nth(at), lang);

for (const lang of ["th", "en"]) {
  test(`the guide's examples run under its strictest policy (${lang})`, async ({
    page, site, other: mine,
  }) => {
    const { code, files } = await guide(page, site, lang);
    const policy = code("Content-Security-Policy: ").replace(/^.*?: /, "").replace(/\s+/g, " ");
    const add = (name, body) =>
      put(mine, `lesson/${name}`, body, { "content-security-policy": policy });
    expect(files).toHaveLength(9);
    for (const file of files) {
      add(`kaen-log/${file.split("/").at(-1)}`, await (await page.request.get(file)).body());
    }
    add("style.css", code("::part(run)"));
    add("mine.js", `${code("// mine.js")}\ndocument.title = demo.state;`);
    const script = scriptIn(code);
    const presetTag = code('preset="retry"').split("\n").at(-1); // without its script tag
    const seen = await watch(page, mine.url);
    await page.goto(add("index.html", pageWith(lang, '<link rel="stylesheet" href="style.css">',
      script, presetTag, code("--idempotent"), code('id="duplicate"'),
      code('"lazy" setup="producer till"'), code("<klog-demo "))));

    const [preset, own, exercise, guided] = [0, 1, 2, 3].map((at) => playgroundOn(page, lang, at));
    await preset.press("drop-ack");
    await preset.toEnd();
    await expect(preset.cells).toHaveAccessibleName(/^tea/);
    await own.element.scrollIntoViewIfNeeded();
    await expect.poll(() => own.element.evaluate(({ result }) => result?.text))
      .toContain("DUPLICATE");
    await exercise.element.scrollIntoViewIfNeeded();
    await expect(exercise.status).toHaveText(pattern(lang, "play.your-move"));
    await exercise.press("retry");
    await expect(exercise.status).toHaveText(exercise.t("play.solved"));
    await guided.element.getByRole("listitem").last().getByRole("button").click();
    await guided.toEnd();
    await expect(guided.cells).toHaveCount(2);
    const { host, run, status } = elementOn(page, 0, lang);
    await expect(host.locator(":scope > p")).toBeVisible();
    await run.click();
    await expect(status).toHaveText(identical(lang));
    await expect(page.getByRole("alert")).toHaveCount(0);

    const quote = code("klog dedup-demo").replace("```text", "<pre>").replace("```", "</pre>");
    await page.goto(add("index.html", pageWith(lang, script, quote)));
    await page.getByRole("button", { name: "Run" }).click();
    await expect(page.getByRole("status")).toHaveText(pattern(lang, "quote.same"));
    expect(seen).toEqual([]);

    await page.goto(add("index.html", pageWith(lang, script, code("<klog-demo "),
      '<script type="module" src="mine.js"></script>')));
    await expect(page).toHaveTitle("own");
  });
}

test("the guide's first example needs only one file", async ({ page, site, other: mine }) => {
  const { code } = await guide(page, site, "en");
  put(mine, "klog-demo.all.js", bytesOf("klog-demo.all.js"));
  await page.goto(put(mine, "lesson.html", code('preset="retry"')));
  const { press, toEnd, cells } = playgroundOn(page, "en");
  await press("drop-ack");
  await toEnd();
  await expect(cells).toHaveAccessibleName(/^tea/);
});

test("another origin, one file and an iframe work as the guide says",
  async ({ page, site, other: mine }) => {
    const { code } = await guide(page, site, "th");
    site.spoil(EVERYTHING, bare);
    site.spoil(/^\/embed\//, shared);
    put(mine, "one.js", bytesOf("klog-demo.all.js"));
    const oneFile = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src blob:";
    for (const [script, headers] of [[code("integrity="), {}],
      ['<script defer src="one.js"></script>', { "content-security-policy": oneFile }]]) {
      await page.goto(put(mine, "a.html", pageWith("th", script, code("<klog-demo ")), headers));
      const { run, status, alert } = elementOn(page, 0, "th");
      await run.click();
      await expect(status).toHaveText(identical("th"));
      await expect(alert).toBeHidden();
    }
    await page.goto(put(mine, "frame.html", pageWith("th", code("<iframe "))));
    const { press, toEnd, cells } = playgroundOn(page.frameLocator("iframe"), "th");
    await press("drop-ack");
    await toEnd();
    await expect(cells).toHaveAccessibleName(/^tea/);
  });

test("a policy of nonces needs only what the guide says", async ({ page, site, other: mine }) => {
  const { code } = await guide(page, site, "en");
  const policy = "default-src 'none'; script-src 'nonce-bm9uY2U' 'wasm-unsafe-eval'; "
    + "connect-src 'self'; worker-src 'self'";
  const script = scriptIn(code).replace("<script", '<script nonce="bm9uY2U"')
    .replace("kaen-log/", "../embed/");
  const seen = await watch(page, mine.url);
  await page.goto(put(mine, "lesson/index.html", pageWith("en", script, code("<klog-demo ")),
    { "content-security-policy": policy }));
  const { run, status, alert } = elementOn(page);
  await run.click();
  await expect(status).toHaveText(identical("en"));
  await expect(alert).toBeHidden();
  expect(seen).toEqual([]);
});
