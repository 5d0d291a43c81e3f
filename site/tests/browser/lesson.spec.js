// An author's lesson in <klog-playground>, and the hosts that work against it.

import { expect } from "@playwright/test";

import { EVERYTHING, bare } from "../support/element.js";
import { test } from "../support/fixture.js";
import { openLesson, playgroundOf } from "../support/playground.js";
import { usePrintStyles } from "../support/print.js";

const TWICE = 'controls="retry share" script="send tea --drop ack" goal="expect log=tea,tea"';

test("a step that is pressed before the engine has loaded plays only up to its end",
  async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const play = await openLesson({ page, site }, `
      <klog-playground setup="producer till&#10;send egg" controls="send">
        <p slot="step" data-run="# lost&#10;send tea --drop ack&#10;resend"><b>Twice</b> Look.</p>
        <p slot="step" data-run="send rice">Rice</p>
        <p slot="step" data-run="send soup">Soup</p>
      </klog-playground>`);
    const step = (name) => play.element.locator("[part=steps]").getByRole("button", { name });
    await step("Rice").click();
    await expect(step("Rice")).toHaveAccessibleName("Rice done", { timeout: 15_000 });
    await expect(step("Twice")).toHaveAccessibleName("Twice done");
    await expect(step("Soup")).toHaveAccessibleName("Soup next");
    await play.press("send");
    expect(await play.element.evaluate(({ result }) => result.script))
      .toMatch(/resend\nsend rice\nsend (?!soup)\S+\n$/);
  });

test("a lesson that changes under the same id starts afresh, and loses nothing",
  async ({ page, site }) => {
    const play = await openLesson({ page, site },
      `<klog-playground id="ex" ${TWICE}></klog-playground>`);
    const show = (hash, script) => play.element.evaluate((element, given) => {
      location.hash = given.hash;
      element.script = given.script;
    }, { hash, script });
    await play.press("retry");
    await show("#/two", "send two");
    await expect(play.script).toHaveValue("send two\n");
    await expect(play.button("play.restore")).toHaveCount(0); // it is another page of a router
    await show("", "send changed");
    await expect(play.script).toHaveValue("send changed\n");
    await play.button("play.restore").click();
    await expect(play.script).toHaveValue("send tea --drop ack\nresend\n");
  });

test("a start tag of two lines keeps its children in CommonMark", async ({ page, site }) => {
  const play = await openLesson({ page, site }, `
<p><klog-playground id="pay"
controls="retry reset"></p>
<pre>
send pay --drop ack
</pre>
<pre slot="goal">
expect log=pay,pay
</pre>
</klog-playground>
<pre>Outside.</pre>`);
  await expect(play.script).toHaveValue("send pay --drop ack\n");
  await expect(play.element.locator("[part=goal] pre")).toHaveText("expect log=pay,pay");
  await expect(page.getByText("Outside.")).toBeVisible();
});

test("a sandboxed srcdoc frame runs without CORS, or names the header", async ({ page, site }) => {
  site.spoil(EVERYTHING, bare);
  site.spoil(/srcdoc\.html$/, () => ({ status: 200, headers: { "content-type": "text/html" },
    body: Buffer.from(`<iframe sandbox="allow-scripts" srcdoc="
      <script defer src='embed/klog-demo.js'></script>
      <klog-playground loading=eager script='send tea'></klog-playground>
      <klog-playground src=a.klog></klog-playground>"></iframe>`) }));
  await page.goto(`${site.url}srcdoc.html`);
  const all = page.frameLocator("iframe").locator("klog-playground");
  await expect(playgroundOf(all.last()).alert).toContainText("Access-Control-Allow-Origin");
  await expect(playgroundOf(all.first()).cells).toHaveAccessibleName(/^tea/, { timeout: 15_000 });
});

test("paper has the whole script and the whole transcript", async ({ page, site }) => {
  const script = `${"send tea\n".repeat(30)}send "${"on and ".repeat(20)}THE-END"\n`;
  const { element } = await openLesson({ page, site }, `<klog-playground loading="eager"
    views="picture script transcript"><pre>${script}</pre></klog-playground>`);
  const result = () => element.evaluate((host) => host.result?.text);
  await expect.poll(result).toContain("THE-END");
  await usePrintStyles(page);
  expect(await element.locator(".ui pre:visible").evaluateAll((all) => all
    .filter((pre) => pre.scrollWidth <= pre.clientWidth && pre.scrollHeight <= pre.clientHeight)
    .map((pre) => pre.textContent))).toEqual([script, await result()]);
});

test("a share link scrolls to its playground", async ({ page, site }) => {
  const play = await openLesson({ page, site },
    `${"<p>Text</p>".repeat(99)}<klog-playground ${TWICE}></klog-playground>`);
  await play.button("play.share").click();
  const link = await page.getByLabel(play.t("play.link"), { exact: true }).inputValue();
  await page.goto("about:blank");
  await page.goto(link);
  await expect(play.button("play.retry")).toBeInViewport();
});
