// The bytes of the selected batch and of the newest one, as they are at the playhead.

import { callBatch } from "../../runtime/calls.js";
import { IDLE } from "../base/controller.js";

/** @import { ReplicaPlace, StoredBatch } from "../../runtime/internal.js" */
/** @import { Player } from "../player/player.js" */
/** @import { Uses } from "./types.js" */

/** @typedef {ReplicaPlace & { file: string, pos: number }} BatchPlace */

/** @type {(player: Player) => BatchPlace | null} */
function selectedPlace({ recording, selected, time }) {
  if (!recording || !selected) return null;
  const { copies, batches, segments, replicas } = recording.stateAt(Math.ceil(time));
  const copy = selected.copy !== null ? copies.get(selected.copy)
    : [...copies.values()].find(({ record, batch }) =>
      record === selected.record && batches.has(batch ?? ""));
  const batch = batches.get(copy?.batch ?? "");
  const segment = segments.get(batch?.segment ?? "");
  const replica = replicas.get(batch?.replica ?? "");
  if (!batch || !segment || !replica) return null;
  return { actor: replica.actor, partition: replica.partition, file: segment.file,
    pos: Number(batch.pos) };
}

export class BatchReader {
  #parts;
  #controller;
  /** @type {StoredBatch | null} */
  #selected = null;
  /** @type {BatchPlace | null} of the selected batch */
  #place = null;
  /** @type {(StoredBatch | null)[]} */
  #newest = [];
  /** @type {unknown[]} what was last asked for */
  #asked = [];
  #isScheduled = false;

  /** @param {Uses<"context" | "source" | "session" | "player" | "check">} parts */
  constructor(parts) {
    this.#parts = parts;
    this.#controller = parts.context.addController();
  }

  get selected() {
    return this.#selected;
  }

  /** The newest batch, and the different one before it. */
  get newest() {
    return this.#newest;
  }

  get isBusy() {
    return this.#controller.isBusy;
  }

  /** @param {number} pos of a byte of the selected batch */
  flip(pos) {
    if (this.#place) this.#parts.session.press({ ...this.#place, edit: "flip", pos });
  }

  /** Catches up once the player, which may move several times in a row, has settled. */
  follow() {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    queueMicrotask(() => {
      this.#isScheduled = false;
      this.#read();
      this.#parts.context.update();
    });
  }

  #read() {
    const { context: { engine }, source: { views }, player, check: { shown: check } } = this.#parts;
    const { shown, stepsBegun, isGuided } = this.#parts.session;
    if (!shown) return;
    const script = check ? `${shown.script}\n${check.lines}` : shown.script;
    const steps = Math.min(stepsBegun, (check ?? shown).steps.length);
    const isLast = steps === shown.steps.length;
    const needsNewest = views.includes("batch") && !player.isPlaying && !isLast;
    if (views.includes("batch") && !needsNewest) this.#setNewest(shown.newest);
    const asked = [shown, steps, player.selected, needsNewest];
    if (asked.every((value, i) => value === this.#asked[i])) return;
    const place = views.includes("bytes") ? selectedPlace(player) : null;
    this.#asked = asked;
    this.#place = place;
    this.#selected = null;
    if (!place && !needsNewest) return;
    void this.#controller.run(async (call) => {
      const batch = place && await callBatch(engine, script, steps, place, call);
      const newest = needsNewest ? await callBatch(engine, script, steps, null, call) : null;
      if (asked === this.#asked) {
        // A flip is added where any press is: at the end, or at a guide's playhead.
        this.#selected = batch && { ...batch, canFlip: batch.canFlip && (isLast || isGuided) };
        if (needsNewest) this.#setNewest(newest);
      }
      return IDLE;
    });
  }

  /** @param {StoredBatch | null} batch */
  #setNewest(batch) {
    if (batch?.hex !== this.#newest[0]?.hex) this.#newest = [batch, this.#newest[0] ?? null];
  }
}
