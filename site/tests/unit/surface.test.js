// When the player's boxes are measured and drawn.

import assert from "node:assert/strict";
import { setImmediate as nextTask } from "node:timers/promises";
import { test } from "node:test";

import { Surface } from "../../ui/player/surface.js";

/** The callback of each observed element. */
const observed = new Map();

globalThis.requestAnimationFrame = (callback) => nextTask().then(callback);
globalThis.ResizeObserver = function (callback) {
  return { observe: (element) => observed.set(element, callback), disconnect() {} };
};

/** Mounts a surface in a box that logs each read of its width, and each drawing. */
function mount(name, width, log) {
  const box = { width, clientHeight: 10, isConnected: true, firstChild: null, append() {},
    get clientWidth() {
      log.push(`read ${name}`);
      return this.width;
    } };
  new Surface({}, (drawn) => {
    log.push(`draw ${name} at ${drawn}`);
    return [];
  }).view().props.mount(box);
  return box;
}

test("surfaces that appear together are all measured before one is drawn again", async () => {
  const log = [];
  mount("a", 300, log);
  mount("hidden", 0, log);
  mount("b", 200, log);
  log.length = 0;
  await nextTask();
  assert.deepEqual(log, ["read a", "read hidden", "read b", "draw a at 300", "draw b at 200"]);
});

test("a surface is drawn again only at a new size", async () => {
  const log = [];
  const box = mount("a", 300, log);
  for (const width of [300, 0, 300, 400]) {
    await nextTask();
    box.width = width;
    observed.get(box)();
  }
  await nextTask();
  assert.deepEqual(log.filter((entry) => entry.startsWith("draw")),
    ["draw a at 0", "draw a at 300", "draw a at 400"]);
});
