// The bytes of the selected batch and of the newest one, as they are at the playhead.

import { callBatch } from "../../runtime/calls.js";

/** @import { ReplicaPlace, StoredBatch } from "../../runtime/internal.js" */
/** @import { Playground } from "./playground.js" */

export class BatchReader {
  /** @param {Playground} playground */
  constructor(playground) {
    this.playground = playground;
    this.controller = playground.context.addController();
    /** @type {StoredBatch | null} */
    this.selected = null;
    /** @type {(ReplicaPlace & { file: string, pos: number }) | null} of the selected batch */
    this.place = null;
    /** @type {(StoredBatch | null)[]} the newest batch, and the different one before it */
    this.newest = [];
    /** @private @type {unknown[]} what was last asked for */
    this.asked = [];
    this.isScheduled = false;
  }

  /** Catches up once the player, which may move several times in a row, has settled. */
  follow() {
    if (this.isScheduled) return;
    this.isScheduled = true;
    queueMicrotask(() => {
      this.isScheduled = false;
      this.read();
      this.playground.context.update();
    });
  }

  /** @private */
  read() {
    const { playground } = this;
    const { player, shown, stepsBegun, context: { engine }, isGuided } = playground;
    if (!shown) return;
    const check = playground.check.shown;
    const script = check ? `${shown.script}\n${check.lines}` : shown.script;
    const steps = Math.min(stepsBegun, (check ?? shown).steps.length);
    const isLast = steps === shown.steps.length;
    const needsNewest = playground.shows("batch") && !player.isPlaying && !isLast;
    if (playground.shows("batch") && !needsNewest) this.setNewest(shown.newest);
    const asked = [shown, steps, player.selected, needsNewest];
    if (asked.every((value, i) => value === this.asked[i])) return;
    this.asked = asked;
    const place = this.place = playground.shows("bytes") ? this.selectedPlace() : null;
    this.selected = null;
    if (!place && !needsNewest) return;
    void this.controller.run(async (call) => {
      const batch = place && await callBatch(engine, script, steps, place, call);
      const newest = needsNewest ? await callBatch(engine, script, steps, null, call) : null;
      if (asked === this.asked) {
        // A flip is added where any press is: at the end, or at a guide's playhead.
        this.selected = batch && { ...batch, canFlip: batch.canFlip && (isLast || isGuided) };
        if (needsNewest) this.setNewest(newest);
      }
      return { state: "idle", words: "" };
    });
  }

  /**
   * @private
   * @param {StoredBatch | null} batch
   */
  setNewest(batch) {
    if (batch?.hex !== this.newest[0]?.hex) this.newest = [batch, this.newest[0] ?? null];
  }

  /** @private */
  selectedPlace() {
    const { recording, selected, time } = this.playground.player;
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
}
