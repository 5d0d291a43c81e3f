// next(), back() and seek(), before and after an element knows its steps.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";

import { Moves } from "../../embed/element/moves.js";

/** An element with three steps, which it knows once its view has opened. */
function element({ fails = false } = {}) {
  const view = { step: 0, opens: 0,
    async open() {
      view.opens++;
    },
    walk: () => fails || view.opens === 0 ? null : { step: view.step, count: 3,
      hasNext: view.step < 3, next: () => view.step++, seek: (step) => view.step = step } };
  const component = { host: { isConnected: true }, view: null,
    requestView: async () => component.view = await view };
  return { view, moves: new Moves(component) };
}

test("early moves wait in order, and later ones stop at either end", async () => {
  const { view, moves } = element();
  assert.deepEqual([moves.back(), moves.next(), moves.next(), moves.back()],
    [false, true, true, true]);
  await setImmediate();
  assert.deepEqual([view.step, view.opens], [1, 1]);
  assert.deepEqual([moves.back(), moves.back()], [true, false]);
  moves.seek(Infinity);
  assert.deepEqual([view.step, moves.next()], [3, false]);
});

test("an element that cannot load takes one press, and lets the deck have the rest", async () => {
  const { moves } = element({ fails: true });
  assert.equal(moves.next(), true);
  await setImmediate();
  assert.deepEqual([moves.next(), moves.back()], [false, false]);
});

test("seek refuses what is no step", () => {
  for (const step of [-1, 1.5, NaN, "2", null, undefined]) {
    assert.throws(() => element().moves.seek(step), RangeError);
  }
});
