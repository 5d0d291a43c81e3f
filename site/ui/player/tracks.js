// What the lanes show apart from events: the cast, and who is off, waiting or frozen, is in a
// transaction, or has a request held in the network.

/** @import { StoryChange } from "../../embed/klog.mjs" */
/** @import { Recording } from "./recording.js" */

/** @typedef {{ id: string, role: string, name: string }} Actor */
/** @typedef {Record<"off" | "open" | "waiting" | "frozen" | "held", string[]>} Status of actors */
/**
 * statuses[n] holds after n events.
 * @typedef {{ actors: Actor[], statuses: Status[], isCrowded: boolean }} Tracks
 */

const ROLES = ["producer", "broker", "coordinator", "consumer"];

/**
 * Reads the story once, so that drawing any part of it costs only what is drawn.
 * @param {Recording} recording
 * @param {number[]} range of steps; a client without an event in them gets no lane
 * @returns {Tracks}
 */
export function tracksOf({ story, events }, [fromStep = 0, toStep = Infinity] = []) {
  /** @type {Map<string, Actor>} */
  const actors = new Map();
  /** @type {Set<string>} */
  const off = new Set();
  /** @type {Set<string>} */
  const frozen = new Set();
  /** @type {Map<string, string>} who sent each parked request */
  const parked = new Map();
  /** @type {Set<string>} */
  const open = new Set();
  /** @type {Map<string, string>} who sent each held request */
  const held = new Map();
  let isCrowded = false;
  /** @type {Status} */
  let status = { off: [], open: [], waiting: [], frozen: [], held: [] };

  /** @param {StoryChange[]} changes */
  function statusAfter(changes) {
    let isChanged = false;
    for (const { table, id, set } of changes) {
      if (table === "actors") {
        if (set?.role) actors.set(id, { id, role: set.role, name: set.name ?? "" });
        if (set?.up === false) off.add(id);
        else if (!set || set.up) off.delete(id);
        if (set?.isolation) isCrowded = true;
      } else if (table === "waiting" || table === "held") {
        const senders = table === "held" ? held : parked;
        if (!set) senders.delete(id);
        else if (set.from) senders.set(id, set.from);
      } else if (table === "producers") {
        isCrowded = true;
        if (!set || set.status === "idle" || set.status === "fenced") open.delete(id);
        else if (set.status) open.add(id);
      } else if (table === "members") {
        isCrowded = true;
        if (set?.frozen) frozen.add(id);
        else if (!set || set.frozen === false) frozen.delete(id);
      } else continue;
      isChanged = true;
    }
    if (isChanged) {
      status = { off: [...off], waiting: [...new Set(parked.values())], frozen: [...frozen],
        open: [...open], held: [...new Set(held.values())] };
    }
    return status;
  }

  const statuses = [statusAfter(story.setup), ...events.map(({ changes }) => statusAfter(changes))];
  const rank = (/** @type {Actor} */ actor) => ROLES.indexOf(actor.role);
  const active = new Set();
  for (const { step, from, to } of events) {
    if (step >= fromStep && step < toStep) active.add(from).add(to);
  }
  const cast = [...actors.values()].filter(({ id, role }) => role === "broker" || active.has(id));
  return { actors: cast.sort((a, b) => rank(a) - rank(b)), statuses, isCrowded };
}
