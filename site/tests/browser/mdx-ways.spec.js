// Our examples and the code of "Embed this", through the real MDX compiler and React's renderer.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { h } from "../../ui/base/dom.js";
import { elementCode } from "../../ui/embed-this/code.js";
import { readLesson } from "../../ui/source/lesson.js";
import { EXAMPLE as INCIDENT } from "../support/incident.js";
import { essenceOf, markupsIn } from "../support/lesson-essence.js";
import { ACCEPTED, REFUSED } from "../support/mdx-cases.js";
import { playgroundOf } from "../support/playground.js";
import { copied, installGenerators, markdown, tool } from "../support/ways.js";
import { test } from "../support/ways-hosts.js";

const GUIDES = ["content/en/authors.md", "content/th/authors.md", "docs/exercises.md",
  "docs/slides.md", "embed/README.md", "../README.md", "../README.th.md"];

async function renderMDX(page) {
  const { evaluate } = await import(tool("@mdx-js/mdx/index.js"));
  const { default: runtime } = await import(tool("react/jsx-runtime.js"));
  const { default: server } = await import(tool("react-dom/server.node.js"));
  const { default: content } = await evaluate(page, runtime);
  return server.renderToString(runtime.jsx(content, {}));
}

/** Returns the lessons that a browser finds in some HTML. */
async function lessonsIn(page, html) {
  await page.setContent(html);
  return (await markupsIn(page)).map(essenceOf);
}

test.describe("MDX @generator", () => {
  test.beforeAll(async () => {
    test.setTimeout(5 * 60_000);
    await installGenerators("ways/");
  });

  test("the compiler refuses what the check reports, and accepts the rest", async () => {
    for (const [name, page] of REFUSED) await expect(renderMDX(page), name).rejects.toThrow();
    for (const [name, page] of ACCEPTED) await expect(renderMDX(page), name).resolves.toBeTruthy();
  });

  for (const guide of GUIDES) {
    test(`each example in ${guide} is the same lesson in MDX as in HTML`, async ({ page }) => {
      const text = readFileSync(new URL(`../../${guide}`, import.meta.url), "utf8");
      const examples = [...text.matchAll(/^```\w*\n([^]*?)^```/gm)].map(([, code]) => code)
        .filter((code) => /^\s*</.test(code))
        .filter((code) => !/^<!doctype|\{\{ /.test(code)) // a whole page, or a template
        .filter((code) => code !== INCIDENT); // the manual says that it needs a change for MDX
      expect(examples.length).toBeGreaterThan(0);
      for (const example of examples) {
        const html = await renderMDX(example);
        if (example.includes("={")) continue; // it is JSX, and not meant for HTML
        expect(await lessonsIn(page, html), example).toEqual(await lessonsIn(page, example));
      }
    });
  }

  test("“Embed this” keeps the characters that mean something to MDX", async ({ page }) => {
    const run = '# one\nsend *a* _b_ [c](d) \\* {"e": 1} ~~f~~ <g `h`\n- i\n1. j\n> k\n===\nresend';
    const markup = h("klog-playground", { setup: run, goal: run },
      h("p", { slot: "task" }, "a {b} *c*", h("br"), "d"),
      h("p", { "slot": "step", "data-run": run }, h("b", null, "Send"), "- 1 <2"),
      h("p", { "slot": "step", "data-run": run }, h("b", null, ""), h("br")),
      h("div", { "slot": "step", "data-run": "resend" }, h("b", null, "Retry"),
        h("ul", null, h("li", null, "# a")), h("pre", null, "b\n\nc")));
    const code = elementCode("klog-playground", { ...readLesson(markup), attributes: {} },
      { script: "" });
    for (const html of [code, await renderMDX(code), (await markdown()).render(code)]) {
      expect(await lessonsIn(page, html)).toEqual([essenceOf(markup)]);
    }
  });

  test("“Embed this” loads the elements in a page made from MDX", async ({ page, author }) => {
    const embed = { attributes: { controls: "retry" }, setup: "send tea --drop ack",
      goal: "expect log=tea,tea" };
    const html = await renderMDX(
      elementCode("klog-playground", embed, { script: "kaen-log/klog-demo.js" }));
    author.deploy("/", new Map([...copied(),
      ["index.html", Buffer.from(`<!doctype html><html lang="en">${html}`)]]));
    await page.goto(author.origin);
    const { press, status, t } = playgroundOf(page.locator("klog-playground"));
    await press("retry");
    await expect(status).toHaveText(t("play.solved"));
  });
});
