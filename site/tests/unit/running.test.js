// A session and a player with the cluster view and the real engine. The tests give them frames.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";

import { Actions } from "../../ui/connect/actions.js";
import { Cluster } from "../../ui/cluster/cluster.js";
import { gistOf, textOf } from "../../ui/cluster/legs.js";
import { translator } from "../../ui/base/i18n.js";
import { headlineAfter } from "../../ui/player/key-event.js";
import { readingMs } from "../../ui/player/pacing.js";
import { Player } from "../../ui/player/player.js";
import { GoalCheck } from "../../ui/playground/goal-check.js";
import { verdictOf } from "../../ui/playground/verdict.js";
import { showRun } from "../../ui/connect/show-run.js";
import { openSession } from "../support/session.js";

const FRAME_MS = 100;
const START = "config mode=kafka replicas=3\nproducer till\nload 2/s\n";
const FAILURE = `${START}wait 5s\ncrash A\nwait 35s\n`;

Object.assign(globalThis, { window: globalThis, document: new EventTarget(),
  matchMedia: () => ({ matches: false }), requestAnimationFrame() {},
  IntersectionObserver: class { observe() {} disconnect() {} } });

async function open(script, { goal = "" } = {}) {
  const player = new Player(translator("en"));
  const { context, session, results, requests } = openSession({ script, goal }, { hooks: {
    stepsBegun: () => player.stepsBegun,
    onDisplay: (display) => showRun(player, display, {}),
    judge: (answer) => verdictOf(player.t, { expected: null }, answer, {}),
  } });
  const actions = new Actions({ controls: ["run"], menus: [] }, session, player);
  const { runner } = new Cluster({ context, session, player, actions, hasGoal: goal !== "" });
  const act = async (action) => {
    action();
    await turn();
  };
  await act(() => session.replay());
  return { session, player, runner, results, requests, act,
    added: () => session.script.slice(START.length).trim().replaceAll("\n", "; "),
    press: (name, fields) => act(() => session.press({ edit: "button", name, ...fields })),
    scrub: (ms) => player.pacer.scrubTo(player.recording.startMs + ms),
    async watch(ms) {
      for (let spent = 0; spent < ms; spent += FRAME_MS) {
        player.playhead.advance(FRAME_MS * player.pacer.speed);
        await act(() => runner.wake());
      }
    } };
}

test("Run continues one recording, has one result, and each stretch is one Undo", async () => {
  const { session, player, runner, results, act, added, press, watch } = await open(START);
  const { recording } = player;
  await act(() => runner.start());
  await watch(2500);
  await press("kill", { broker: "A" });
  await watch(1500);
  assert.equal(results.length, 1);
  await act(() => runner.pause());
  assert.equal(added(), "wait 3s; kill A; wait 2s");
  assert.ok(player.recording === recording && player.isAtEnd);
  assert.equal(results.length, 2);

  const replay = await open(session.script);
  assert.equal(results[1].text, replay.results[0].text);
  assert.deepEqual(recording.stateAt(Infinity).totals,
    replay.player.recording.stateAt(Infinity).totals);
  for (const earlier of ["wait 3s; kill A", "wait 3s", ""]) {
    const picture = () =>
      [player.playhead.nowMs, player.recording.stateAt(player.time).actors.get("broker:A")];
    session.undo();
    const beforeReplay = picture();
    await turn();
    assert.deepEqual([added(), picture()], [earlier, beforeReplay]);
  }
});

test("in the past, Run plays what was recorded, and a press cuts it off", async () => {
  const { session, runner, requests, act, added, press, scrub, watch } = await open(FAILURE);
  scrub(1000);
  await act(() => runner.start());
  await watch(2500);
  assert.equal(requests.length, 1);
  await press("stop", { broker: "B" });
  await watch(500);
  assert.equal(added(), "wait 3s; stop B; wait 1s");
  await act(() => session.undo());
  await act(() => session.undo());
  assert.equal(session.script, FAILURE);
  assert.equal(runner.isRunning, false);
});

test("a refused press says why for a while, and the run goes on", async (t) => {
  const { player, runner, act, added, press, watch } = await open(`${START}kill A\n`);
  t.mock.timers.enable({ apis: ["setTimeout"] });
  await act(() => runner.start());
  await press("kill", { broker: "A" });
  await watch(1500);
  assert.match(player.notice, /Not now/);
  t.mock.timers.runAll();
  assert.deepEqual([added(), runner.isRunning, player.notice], ["kill A; wait 2s", true, ""]);
});

test("while paused, a fault shows at once and waits for Run", async () => {
  const { player, runner, press, results } = await open(`${START}wait 2s\n`);
  await press("crash", { broker: "B" });
  assert.equal(player.recording.stateAt(player.time).actors.get("broker:B").up, false);
  assert.ok(runner.isAwaited && !player.isPlaying);
  assert.match(results.at(-1).script, /crash B\n$/);
});

test("it runs on through a replay, and after another element has used the engine", async () => {
  const { session, player, runner, act, watch } = await open(START);
  await act(() => runner.start());
  await watch(1500);
  await open("send tea\n");
  await watch(1000);
  assert.equal(player.playhead.nowMs - player.recording.startMs, 2500);
  await act(() =>
    session.press({ edit: "setting", name: "min.insync.replicas", value: "2" }));
  await watch(500);
  assert.match(session.script, /min.insync.replicas=2.*wait 4s\n$/s);
});

test("a tick that is under way is kept by Pause, and never overwrites typing", async () => {
  const { session, player, runner, act, added } = await open(START);
  await act(() => [runner.start(), runner.pause()]);
  assert.deepEqual([added(), player.isAtEnd], ["wait 1s", true]);
  await act(() => [runner.start(), session.type(`${START}kill`)]);
  assert.deepEqual([added(), runner.isRunning], ["kill", false]);
  await act(() => [session.type(`${START}kil`), runner.start()]);
  assert.match(player.notice, /kil/);
});

test("an exercise is judged on Pause, and quick presses do not cut each other short", async () => {
  const { session, player, runner, results, act, added, press, watch } =
    await open(START, { goal: "wait 2s\nexpect isr=B,C\n" });
  await press("wait", { duration: "5s" });
  await press("stop", { broker: "A" });
  assert.equal(added(), "wait 5s; stop A");
  await act(() => runner.start());
  await watch(2500);
  await act(() => runner.pause());
  assert.deepEqual([results.at(-1).state, player.isAtEnd], ["solved", true]);
  const check = new GoalCheck(player, { loadOptions: () => ({}), onShow() {} });
  check.offer(session, false);
  await watch(6000);
  assert.equal(player.playhead.nowMs - player.recording.startMs, 10_000);
  assert.equal(added(), "wait 5s; stop A; wait 3s");
});

test("Run ends at the engine's limit, with its message", async () => {
  const { player, runner, act, scrub, watch } = await open("config mode=kafka\nwait 1199s\n");
  await act(() => runner.start());
  await watch(2000);
  assert.ok(runner.isAtLimit);
  assert.match(player.notice, /limit/);
  scrub(0);
  assert.ok(!runner.isAtLimit);
});

test("a press in a guide follows the step that has played", async () => {
  const { session, act, added, press } = await open(FAILURE);
  await act(() => session.showGuided(FAILURE, { from: 3, to: 4, key: "", isInstant: true }));
  await press("kill", { broker: "C" });
  assert.equal(added(), "wait 5s; kill C");
});

test("an example and a guided step end on time, and every headline can be read", async () => {
  const { player } = await open(FAILURE);
  const { playhead: clock, recording } = player;
  for (const [from, key, limitMs] of [[0, undefined, 18_000], [4, "headline", 6000]]) {
    player.play(from, Infinity, { key });
    let [shown, sinceMs, ms] = [clock.headline, 0, 0];
    while (player.isPlaying) {
      clock.advance(10);
      ms += 10;
      if (gistOf(clock.headline) === gistOf(shown)) continue;
      assert.ok(ms - sinceMs + 10 >= readingMs(textOf(shown)), textOf(shown));
      [shown, sinceMs] = [clock.headline, ms];
    }
    assert.ok(ms > limitMs / 2 && ms <= limitMs + 10, `${ms} ms`);
    assert.equal(clock.told, undefined);
    assert.equal(textOf(clock.headline), headlineAfter(recording.story, Infinity));
  }
  player.play(4, Infinity, { key: "elect" });
  player.finish();
  assert.equal(clock.told.event.kind, "elect");
});
