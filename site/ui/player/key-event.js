// The event that some steps rest on. The engine weighs the events, and names each command's own.

/** @import { Story, StoryEvent } from "../../embed/klog.mjs" */

/** The weight of a command in which nothing happens but routine. */
const DETAIL = 1;
/** In place of an event's name: rest at the end, on the cluster view's headline. */
export const HEADLINE = "headline";
/** @type {Record<string, string[]>} by the kind of an event: those that reverse it at its actor */
const REVERSED_BY = { crash: ["start"], kill: ["start"], stop: ["start"],
  start: ["stop", "crash", "kill"], isolate: ["heal"], freeze: ["thaw"] };

/**
 * Returns the commands' key events, without those of which the last picture has no trace: a power
 * cut that has cost no record is over once the broker has started again.
 * @template {StoryEvent} Event
 * @param {Event[]} events
 */
function lastingKeysOf(events) {
  const keys = events.filter(({ key }) => key);
  return keys.filter(({ id, kind, from, records }, i) => {
    const reversals = REVERSED_BY[kind];
    if (!reversals || records.length > 0 || i === keys.length - 1) return true;
    return !events.some((later) =>
      later.id > id && later.from === from && reversals.includes(later.kind));
  });
}

/**
 * scripts/site/content/guide makes the same choice, to check and list the course's steps.
 * @template {StoryEvent} Event
 * @param {Event[]} events
 * @param {string} name an author's choice: "KIND" is the last of that kind, and "KIND N" the Nth
 * @returns {Event | undefined}
 */
export function keyEventOf(events, name = "") {
  if (name === HEADLINE) return events.at(-1);
  const [kind, number] = name.split(" ");
  if (!kind) return lastingKeysOf(events).sort((a, b) => a.weight - b.weight).at(-1);
  const like = events.filter((event) => event.kind === kind);
  return like[Number(number ?? like.length) - 1];
}

/**
 * Returns the headline after some steps; "" if the story has none.
 * @param {Story} story
 * @param {number} count
 */
export function headlineAfter({ setup, steps }, count) {
  const changes = [...setup, ...steps.slice(0, count).flat().flatMap((event) => event.changes)];
  const { lead = "", rest = "" } = Object.assign({},
    ...changes.filter(({ table }) => table === "headlines").map(({ set }) => set));
  return `${lead} ${rest}`.trim();
}

/**
 * A whole story rests on its last news, which still describes the picture at its end.
 * @template {StoryEvent} Event
 * @param {Event[]} events
 */
export const finaleOf = (events) =>
  lastingKeysOf(events).findLast(({ weight }) => weight > DETAIL) ?? keyEventOf(events);
