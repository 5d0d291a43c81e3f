// How a script that meets its goal comes to its ending, with the real engine and player.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";

import { translator } from "../../ui/base/i18n.js";
import { Player } from "../../ui/player/player.js";
import { GoalCheck } from "../../ui/playground/goal-check.js";
import { showRefusal, showRun } from "../../ui/connect/show-run.js";
import { openSession } from "../support/session.js";

const GOAL = "expect log-end=1..9\nsend cake\n";

Object.assign(globalThis, { window: globalThis, document: new EventTarget(),
  requestAnimationFrame() {} });

async function open({ script = "", isCalm = false, endsOnScript = false } = {}) {
  globalThis.matchMedia = () => ({ matches: isCalm });
  const player = new Player(translator("en"), { onMove: () => check.follow() });
  let scrolls = 0;
  const check =
    new GoalCheck(player, { loadOptions: () => ({}), onShow: () => scrolls++, endsOnScript });
  const { session } = openSession({ script, goal: GOAL }, { hooks: {
    stepsBegun: () => player.stepsBegun,
    onPress: () => check.suspend(),
    onRefusal: (text) => showRefusal(player, text),
    onDisplay(display) {
      check.close();
      showRun(player, display, {});
    },
  } });
  await session.replay();
  check.offer(session, false);
  const press = async (name) => {
    session.press({ edit: "button", name });
    await turn();
  };
  return { player, check, press, scrolls: () => scrolls,
    async send() {
      await press("send");
      check.offer(session, false);
    },
    /** How many records the picture has, or null while it is moving. */
    records: () => player.isPlaying ? null : player.recording.stateAt(player.time).copies.size };
}

test("the check follows the solving press without a pause, and is due until it ends", async () => {
  const { player, check, send, records } = await open();
  await send();
  assert.deepEqual([check.isDue, check.shown], [true, null]);
  player.finish();
  assert.deepEqual([check.isDue, player.isPlaying], [true, true]);
  player.finish();
  assert.deepEqual([check.isDue, records()], [false, 2]);
});

test("a rewind puts the ending off, and does not cancel it", async () => {
  const { player, check, send } = await open();
  await send();
  player.moveTo(0);
  assert.deepEqual([check.isDue, player.isPlaying], [true, false]);
  player.seek(Infinity);
  assert.ok(check.shown);
});

test("with reduced motion, each solving press shows the ending at once", async () => {
  const { check, send, records } = await open({ isCalm: true });
  for (const count of [2, 3]) {
    await send();
    assert.deepEqual([check.isDue, records()], [false, count]);
  }
});

test("a saved solution opens on its ending, and does not scroll the page", async () => {
  const { check, records, scrolls } = await open({ script: "send tea\n" });
  assert.deepEqual([check.isDue, records(), scrolls()], [false, 2, 0]);
});

test("a refused press says why, over the ending", async () => {
  const { player, check, send, press, records } = await open();
  await send();
  await press("process");
  const { notice } = player;
  check.resume();
  assert.notEqual(notice, "");
  assert.deepEqual([check.isDue, records(), player.notice], [false, 2, notice]);
});

test("an exercise may end on the reader's script", async () => {
  const { player, check, send, records } = await open({ endsOnScript: true });
  await send();
  assert.ok(check.isDue);
  player.finish();
  assert.deepEqual([check.isDue, check.shown, records()], [false, null, 1]);
});
