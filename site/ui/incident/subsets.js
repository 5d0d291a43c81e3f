// Finds out which of the reader's choices matter, by having the engine play fewer of them.

/** @import { Choice } from "./markup.js" */

/** @typedef {(chosen: Choice[]) => Promise<"met" | "missed" | "refused">} Judge */
/**
 * @typedef {object} Needless
 * @property {Choice[]} choices the goal is still met without any one of these
 * @property {"none" | "all" | "any" | "either" | "pending" | "unknown"} kind "all" if they can go
 *   together, and "any" if they cannot. "either" is a fix of two, of which each is enough
 */

/** @type {(chosen: Choice[], ...dropped: Choice[]) => Choice[]} */
const without = (chosen, ...dropped) => chosen.filter((choice) => !dropped.includes(choice));

/** @type {(fix: Choice[], judge: Judge) => Promise<Needless>} for a fix of several changes */
export async function findNeedless(fix, judge) {
  const choices = [];
  for (const choice of fix) {
    if (await judge(without(fix, choice)) === "met") choices.push(choice);
  }
  if (choices.length === 0) return { kind: "none", choices };
  if (choices.length === 1) return { kind: "all", choices };
  if (fix.length === 2) return { kind: "either", choices };
  const canAllGo = await judge(without(fix, ...choices)) === "met";
  return { kind: canAllGo ? "all" : "any", choices };
}

/**
 * Narrows a selection that the engine refuses down to the choices that cause the refusal.
 * @type {(chosen: Choice[], judge: Judge) => Promise<Choice[]>}
 */
export async function findClash(chosen, judge) {
  let clash = chosen;
  for (const choice of chosen) {
    const rest = without(clash, choice);
    if (rest.length > 0 && await judge(rest) === "refused") clash = rest;
  }
  return clash;
}
