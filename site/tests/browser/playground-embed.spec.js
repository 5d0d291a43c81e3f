// <klog-playground> in an author's page.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { openLesson, playgroundOf, serveLesson } from "../support/playground.js";
import { html } from "../support/server.js";

const example = (name) =>
  readFileSync(new URL(`../../content/scenarios/${name}`, import.meta.url), "utf8");

test("an exercise is marked, and the engine loads only on a click @ci", async ({
  page, site,
}) => {
  const play = await openLesson({ page, site }, `
    <klog-playground controls="retry idempotent" goal="expect log-end=1 verdict=DUPLICATE">
      <pre>
        send tea --drop ack
      </pre>
    </klog-playground>`);
  await expect(play.script).toHaveValue("send tea --drop ack\n");
  await expect(play.button("play.send")).toHaveCount(0);
  expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
  await play.press("retry");
  await expect(play.status).toHaveText(pattern("en", "play.unsolved"));
  const result = play.element.evaluate((element) => new Promise((resolve) =>
    element.addEventListener("klog-result", ({ detail: { state, script } }) =>
      resolve([state, script, element.matches(":state(solved)")]))));
  await play.toggle("idempotent").check();
  expect(await result).toEqual(["solved", await play.script.inputValue(), true]);
});

test("the script comes from any of its places, and follows a change", async ({ page, site }) => {
  const play = await openLesson({ page, site }, `
    <klog-playground>send text</klog-playground>
    <klog-playground><p>Needs JavaScript</p><script type="text/klog">send "<i>"</script>
    </klog-playground>
    <klog-playground script="send attribute&#10;crash"></klog-playground>
    <klog-playground src="a.klog"></klog-playground>
    <klog-playground preset="torn-tail"><pre>a fallback</pre></klog-playground>`,
  { "a.klog": Buffer.from("\ufeffsend ไทย\r\n", "utf16le") });
  const scripts = () => page.getByRole("textbox", { name: "Script" })
    .evaluateAll((all) => all.map(({ value }) => value));
  await expect.poll(scripts).toEqual(["send text\n", 'send "<i>"\n', "send attribute\ncrash\n",
    "send ไทย\n", example("torn-tail.klog")]);
  await expect(page.getByText("Needs JavaScript")).toBeHidden();
  await play.element.evaluate((element) => void (element.textContent = "send later"));
  await expect(play.script).toHaveValue("send later\n");
});

test("a script file in another encoding is refused", async ({ page, site }) => {
  const { alert } = await openLesson({ page, site },
    '<klog-playground src="a.klog"></klog-playground>',
    { "a.klog": Buffer.from("send caf\xe9", "latin1") });
  await expect(alert).toContainText("Save it as UTF-8");
});

test("the expected output is compared byte for byte", async ({ page, site }) => {
  const golden = example("lost-ack.txt");
  await openLesson({ page, site }, ["right", "wrong"].map((name) => `<klog-playground id="${name}"
    src="a.klog" expected="${name}.txt" controls="crash" views="transcript"></klog-playground>`)
    .join(""), { "a.klog": example("lost-ack.klog"), "right.txt": golden,
    "wrong.txt": golden.replace("acks=all\n", "acks=all \n") });
  const [right, wrong] = ["#right", "#wrong"].map((id) => playgroundOf(page.locator(id)));
  await right.button("run.run").click();
  await expect(right.status).toHaveText(right.t("play.same", { bytes: golden.length }));
  expect(await right.element.locator("[part=output]").textContent()).toBe(golden);
  await wrong.button("run.run").click();
  await expect(wrong.status).toContainText(wrong.t("diff.trailing-spaces"));
  await right.press("crash");
  await expect(right.status).toHaveText(right.t("play.changed"));
});

test("an author's mistakes are named, and the fallback stays", async ({ page, site }) => {
  site.spoil(/spa\.klog$/, html);
  await openLesson({ page, site }, ['src="none.klog"', 'src="spa.klog"', 'controls="send, explode"',
    'preset="nope"'].map((attribute) =>
    `<klog-playground ${attribute}><p>Fallback</p></klog-playground>`).join(""));
  await expect(page.getByRole("alert")).toHaveText([
    pattern("en", "error.missing", { file: "none.klog" }),
    pattern("en", "error.html", { file: "spa.klog" }),
    pattern("en", "run.unknown", { name: "controls", value: "explode" }),
    pattern("en", "run.unknown", { name: "preset", value: "nope" }),
  ]);
  await expect(page.getByText("Fallback").filter({ visible: true })).toHaveCount(4);
  serveLesson(site, { "none.klog": "send found" });
  await page.getByRole("button", { name: "Run" }).first().click();
  const found = playgroundOf(page.locator("klog-playground").first());
  await found.toEnd();
  await expect(found.cells).toHaveAccessibleName(/^found, offset 0/);
});

test("“Embed this” gives a tag and an iframe of an unsolved exercise", async ({ page, site }) => {
  await page.goto(`${site.url}en/03-produce.html`);
  const source = playgroundOf(page.locator("#playground-exercise-produce"));
  const script = 'send tea # "<&>"\n\npoll\nprocess\ncrash\nrestart\n';
  await source.choose("play.script");
  const start = await source.script.inputValue();
  await source.script.fill(script);
  await source.button("play.tools").click();
  await source.open("embed.title");
  const code = (key) => source.element.getByLabel(source.t(key), { exact: true }).inputValue();
  const body = `${await code("embed.tag")}${await code("embed.frame")}`;
  site.spoil(/mine\.html$/, () => ({ status: 200, headers: { "content-type": "text/html" },
    body: Buffer.from(`<!doctype html>${body}`) }));
  await page.goto(`${site.url}mine.html`);
  await page.locator("iframe").scrollIntoViewIfNeeded();
  for (const root of [page, page.frameLocator("iframe")]) {
    const play = playgroundOf(root.locator("klog-playground"));
    await expect(play.script).toHaveValue(start);
    await expect(play.element.locator("[part=task]")).toContainText("Make the kitchen cook");
    await play.script.fill(script);
    await play.press("send");
    await expect(play.status).toHaveText(play.t("play.solved"));
  }
});
