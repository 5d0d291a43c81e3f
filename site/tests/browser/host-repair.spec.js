// What Markdown and routers do to a lesson is undone, and an element that stays empty says why.

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern, text } from "../support/messages.js";
import { openLesson, playgroundOf } from "../support/playground.js";
import { broken } from "../support/server.js";

const LESSON = `<klog-playground>
  <p>A fallback.</p>
  <pre slot="setup">
    # a comment
    send tea --drop ack
  </pre>
  <div slot="step" data-run="wait 1s
    resend"><b>Retry</b> <span slot="question">How many?</span>
    <ul><li slot="choice">One</li><li slot="choice" data-expect="expect log-end=2">Two</li></ul>
  </div>
</klog-playground>`;

test("a lesson that Python-Markdown has nested gets back all of its content, and no more",
  async ({ page, site }) => {
    // An admonition or a tab, details with text above the tag, a list item, and a block quote.
    const nested = [["div"], ["details", "Text\n"], ["li"], ["blockquote"]]
      .map(([tag, above = ""]) =>
        `<${tag}>\n<p>${above}${LESSON}</p>\n<pre>Outside.</pre>\n<p></p></${tag}>`);
    await openLesson({ page, site }, LESSON + nested.join("\n"));
    const [intact, ...repaired] = await page.locator("klog-playground")
      .evaluateAll((all) => all.map(({ outerHTML }) => outerHTML));
    expect(repaired).toEqual(nested.map(() => intact));
  });

test("MkDocs Material's instant navigation keeps src and a script element",
  async ({ page, site }) => {
    await openLesson({ page, site }, "<main></main>", { "tea.klog": "send tea" });
    site.spoil(/index\.html$/, (answer) =>
      ({ ...answer, headers: { "content-type": "text/html" } }));
    await page.reload(); // without the CSP, which Material could not run under
    await page.evaluate(() => {
      const next = new DOMParser().parseFromString(`<main>
        <klog-playground src="tea.klog"></klog-playground>
        <klog-playground><script type="text/klog">send rice</script></klog-playground>
      </main>`, "text/html");
      for (const node of next.querySelectorAll("[src]")) Object.assign(node, { src: node.src });
      document.querySelector("main").replaceWith(next.querySelector("main"));
      const old = document.querySelector("main script");
      old.replaceWith(Object.assign(next.createElement("script"), { text: old.text }));
    });
    const all = page.locator("klog-playground");
    await expect(playgroundOf(all.first()).script).toHaveValue("send tea\n");
    await expect(playgroundOf(all.last()).script).toHaveValue("send rice\n");
  });

test("an empty playground says why, unless the reader can fill it", async ({ page, site }) => {
  const tag = (attributes, content = "") =>
    `<klog-playground ${attributes}>${content}</klog-playground>`;
  const cases = [
    [tag('loading="eager" views="picture" controls="play"', "# only a comment"), "script"],
    [tag('views="picture" controls="none"', '<p slot="task">Do it.</p>'), "script"],
    [tag('loading="eager" commands="resend"'), "script"],
    [tag('loading="eager" views="batch" controls="none"', "crash"), "batch"],
    [tag('src="" present'), "src"],
    [tag('src=""'), "src"],
    [tag('src="blank.klog"'), "file"],
    [tag('views="bytes" script="send tea"'), "views"],
    [tag("", "<pre><h1>a comment</h1>send tea</pre>"), "heading"],
    [`<p><span>${LESSON}</span></p>`, "outside"],
    [tag("")],
    [tag('loading="eager" views="batch" controls="none"', "send tea")],
    [tag('loading="eager" controls="none" commands="send"')],
    [tag('loading="eager" views="picture" commands="send"', '<p slot="task">Do it.</p>')],
    [tag('views="retry-sweep" controls="none"')],
    [tag('src="blank.klog" goal="expect log=tea"')],
  ];
  await openLesson({ page, site }, cases.map(([html]) => html).join(""), { "blank.klog": "\n" });
  await expect(page.locator(".boxes")).toHaveCount(cases.length);
  await page.waitForFunction(() =>
    [...document.querySelectorAll("[loading=eager]")].every(({ result }) => result));
  for (const [i, [, key]] of cases.entries()) {
    await expect(page.locator("klog-playground").nth(i).getByRole("alert"))
      .toHaveText(key ? [text("en", `empty.${key}`, { file: "blank.klog" })] : []);
  }
});

test("a lazy playground whose engine does not load says so unasked", async ({ page, site }) => {
  site.spoil(/\.wasm$/, broken);
  const { alert } = await openLesson({ page, site },
    '<klog-playground loading="lazy" script="send tea"></klog-playground>');
  await expect(alert).toHaveText(pattern("en", "error.http"));
});
