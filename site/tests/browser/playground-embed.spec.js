// <klog-playground> in an author's page.

import { readFileSync } from "node:fs";

import { expect } from "@playwright/test";

import { test } from "../support/fixture.js";
import { pattern } from "../support/messages.js";
import { openLesson, playgroundOf, serveLesson } from "../support/playground.js";
import { html } from "../support/server.js";

const example = (name) =>
  readFileSync(new URL(`../../content/scenarios/${name}`, import.meta.url), "utf8");

const transcriptOf = ({ element }) => () => element.evaluate(({ result }) => result?.text ?? "");

/** Runs a playground's script, and puts the playhead at its end. */
async function runToEnd(play) {
  await play.button("run.run").click();
  await expect(play.timeline).not.toHaveValue("0");
  await play.timeline.press("End");
  return play;
}

const PLAYGROUNDS = `
  <klog-playground id="exercise" controls="retry idempotent"
    goal="expect log-end=1 verdict=DUPLICATE">
    <pre>
      send tea --drop ack
    </pre>
  </klog-playground>
  <klog-playground id="presets" preset="snapshot-restart"></klog-playground>
  <klog-playground id="lookup" views="picture script" controls="lookup"
    script="send tea"></klog-playground>
  <klog-playground id="no-stage" views="script" controls="broker crash restart"
    script="config replicas=2"></klog-playground>
  <klog-playground id="stage" controls="crash restart" script="send tea"></klog-playground>
  <klog-playground id="crash-sweep" preset="power-cut"></klog-playground>
  <klog-playground id="retry-sweep" preset="lost-message"></klog-playground>
  <klog-playground id="scrubber" views="picture" controls="send"
    script="send tea --drop ack\nresend"></klog-playground>
  <klog-playground id="note" views="picture" controls="send"
    script="config replicas=2\ncrash A\nwait 1m\nelect B"></klog-playground>`;

test("an author's playgrounds have the goals, controls and views that they ask for @ci", async ({
  page, site,
}) => {
  await openLesson({ page, site }, PLAYGROUNDS);
  const byId = (id) => playgroundOf(page.locator(`klog-playground#${id}`));

  await test.step("an exercise is marked, and the engine loads only on a click", async () => {
    const play = byId("exercise");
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

  await test.step("the presets show what snapshots and fencing buy", async () => {
    const snapshots = byId("presets");
    await snapshots.element.evaluate((element) => element.setAttribute("loading", "eager"));
    await snapshots.press("restart", "retry-any");
    await expect.poll(transcriptOf(snapshots)).toContain("DUPLICATE");
    await snapshots.toggle("snapshots").uncheck();
    await expect.poll(transcriptOf(snapshots)).toContain("OUT_OF_ORDER_SEQUENCE_NUMBER");

    await snapshots.element.evaluate((element) => element.setAttribute("preset", "late-request"));
    const fencing = snapshots;
    await fencing.press("new-epoch");
    await fencing.field("combobox", "batch").selectOption("2");
    await fencing.press("retry-any");
    await expect(fencing.script).toHaveValue(/send soup --epoch 1\nresend 2\n$/);
    await expect.poll(transcriptOf(fencing)).toContain("INVALID_PRODUCER_EPOCH");
    await fencing.toggle("fencing").uncheck();
    await expect.poll(transcriptOf(fencing)).not.toContain("INVALID_PRODUCER_EPOCH");
  });

  await test.step("a bad field is refused, and without a stage faults are buttons", async () => {
    const play = byId("lookup");
    const offset = play.field("spinbutton", "offset");
    await offset.press("ControlOrMeta+a"); // in Firefox, fill() keeps a number's old digits
    await offset.pressSequentially("0.5");
    await play.press("lookup");
    await expect(play.sentence).toContainText("lookup 0.5: ");
    await expect(play.script).toHaveValue("send tea\n");

    const plain = byId("no-stage");
    await plain.press("restart");
    await plain.field("combobox", "broker").selectOption("B");
    await plain.press("crash");
    await expect(plain.script).toHaveValue("config replicas=2\nrestart A\ncrash B\n");
    await expect(plain.button("play.crash")).toBeDisabled();
  });

  await test.step("an embed with a stage can restart a running broker", async () => {
    const play = byId("stage");
    await play.press("restart-cleanly");
    await expect(play.script).toHaveValue("send tea\nrestart\n");
  });

  await test.step("the crash sweep keeps fsync on and off apart", async () => {
    const { element, button, t } = byId("crash-sweep");
    await button("crash-sweep.run").click();
    const losses = (mode) => element.getByRole("table", { name: t(`crash-sweep.${mode}`) })
      .getByText(t("crash-sweep.loss"));
    await expect(losses("off")).toHaveCount(2);
    await expect(losses("on")).toHaveCount(0);
    await expect(element.getByText(t("crash-sweep.summary", { on: 0, off: 2, cases: 18 })))
      .toBeVisible();
  });

  await test.step("the retry sweep counts the copies", async () => {
    const { element, button, t } = byId("retry-sweep");
    await button("retry-sweep.run").click();
    await expect(element.getByText(t("retry-sweep.same"))).toBeVisible();
    await expect(element.locator("td:last-child")).toHaveText(["1", "2", "1", "1"]);
  });

  await test.step("the scrubber, Back and Next move by events", async () => {
    const { element, timeline: scrubber, sentence, button, t } = await runToEnd(byId("scrubber"));
    const [back, next] = [button("player.back"), button("player.next")];
    const lanes = element.getByRole("img", { name: t("player.lanes") });
    await expect(next).toBeDisabled();
    await scrubber.press("Home");
    await expect(sentence).toHaveText(t("player.ready"));
    await expect(back).toBeDisabled();
    await scrubber.press("ArrowRight");
    await scrubber.press("ArrowRight");
    await expect(sentence).toContainText("Producer app sends tea to broker A");
    await expect(scrubber).toHaveAttribute("aria-valuetext", "Event 2 of 11");
    await next.click();
    await expect(sentence).toContainText("A appends tea");
    await back.click();
    await expect(scrubber).toHaveValue("2");
    await expect(lanes.locator("[data-event='3']")).toHaveCount(0);
    await scrubber.fill("7");
    await lanes.locator("[data-event='6']").click();
    await expect(sentence).toContainText("drops the ack");
  });

  await test.step("a note on Kafka shows from its step on, until closed", async () => {
    const { element, timeline: scrubber, button, t } = await runToEnd(byId("note"));
    const back = button("player.back");
    const note = element.getByRole("note");
    await expect(note).toContainText(/wait 1m.*Kafka would replace A/);
    await back.click();
    await expect(note).toBeVisible();
    await back.click();
    await expect(note).toHaveCount(0);
    await scrubber.press("End");
    await note.getByRole("button", { name: t("player.close-note") }).click();
    await expect(note).toHaveCount(0);
    await expect(scrubber).toBeFocused();
  });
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
