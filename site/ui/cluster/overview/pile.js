// The orders that wait at a producer, as a pile of slips with one stack for each partition.

import { h } from "../../base/dom.js";
import { cellsView, partitionTint } from "../../stage/replica.js";
import { countByPartition } from "./history.js";

/** @import { Box } from "../../stage/geometry.js" */
/** @import { Facts, Scene } from "./overview.js" */

/** @typedef {ReturnType<typeof pileOf>} Pile */

/** The room for one slip along its stack. In a tall pile, a slip stands for several orders. */
const MIN_PITCH = 3.5;
const MAX_PITCH = 10;
const MAX_STACK_WIDTH = 36;

/**
 * Returns the orders that wait at a producer. After a long wait it returns those that waited.
 * @param {Facts} facts
 * @param {string} producer
 */
export function pileOf({ cast, state, history, count }, producer) {
  const { blocked = 0, acks } = state.senders.get(producer) ?? {};
  const wait = blocked > 0 ? undefined : history.finishedWaitAt(producer, count);
  const batches = wait?.batches
    ?? [...state.outgoing.values()].filter(({ actor }) => actor === producer);
  const counts = countByPartition(batches);
  const stacks = cast.partitions.map((id, i) =>
    ({ size: counts.get(id) ?? 0, tint: partitionTint(i) }));
  if (blocked > 0) stacks.push({ size: blocked, tint: "wash" }); // they are in no batch yet
  return {
    stacks,
    total: stacks.reduce((sum, { size }) => sum + size, 0),
    isPast: wait !== undefined,
    isAcknowledged: wait !== undefined && !wait.hasFailure && acks !== "0",
  };
}

/**
 * Returns the two halves of "27 orders waited". Only a till's records are called orders.
 * @param {Facts} facts
 * @param {string} producer
 * @param {Pile} pile
 */
export function pileWords({ t, cast, icons }, producer, { stacks, total, isPast }) {
  const noun = cast.iconOf(producer, icons) === "till" ? "order" : "record";
  const verb = isPast ? "waited" : "waiting";
  const only = cast.partitions[stacks.findIndex(({ size }) => size === total)];
  const namesPartition = only !== undefined && cast.partitions.length > 1;
  return {
    amount: t(`cluster.overview.pile.${noun}${total === 1 ? "" : "s"}`, { n: total }),
    verb: namesPartition ? t(`cluster.overview.pile.${verb}-for`, { name: cast.labelOf(only) })
      : t(`cluster.overview.pile.${verb}`),
  };
}

/**
 * Draws a pile that grows upwards, or on a phone to the right. Also returns how far it reaches.
 * @param {Scene} scene
 * @param {Pile} pile
 * @param {Box} box
 */
export function drawPile({ layout: { isWide }, scales }, { stacks, isPast }, box) {
  const [length, breadth] = isWide ? [box.h, box.w] : [box.w, box.h];
  const tallest = Math.max(...stacks.map(({ size }) => size));
  const capacity = Math.max(scales.pile, tallest, 1);
  const slots = Math.min(capacity, Math.floor(length / MIN_PITCH));
  const slipsOf = (/** @type {number} */ size) => Math.ceil(size * slots / capacity);
  const pitch = Math.min(length / slots, MAX_PITCH);
  const thickness = pitch * 0.75;
  const across = Math.min(breadth / stacks.length, MAX_STACK_WIDTH);
  const left = box.x + (box.w - across * stacks.length) / 2 + 1.5;
  const bottom = box.y + box.h - thickness;
  /** @type {(stack: number, slip: number) => Box} */
  const slipAt = (stack, slip) => isWide
    ? { x: left + stack * across, y: bottom - slip * pitch, w: across - 3, h: thickness }
    : { x: box.x + slip * pitch, y: box.y + stack * across, w: thickness, h: across - 2 };
  const slips = stacks.map(({ size, tint }, stack) =>
    cellsView(Array.from({ length: slipsOf(size) }, (_, slip) => slipAt(stack, slip)), tint));
  return { reach: slipsOf(tallest) * pitch,
    view: h("g", { "stroke-opacity": isPast ? 0.5 : 1 }, slips) };
}
