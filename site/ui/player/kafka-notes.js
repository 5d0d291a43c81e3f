// What Kafka would have done differently. A note stays from its step until the next note, or until
// the reader closes it: one press may play several steps, and the outcome may come later. A note on
// an edited frame also ends with the next frame, of which it may not be true.

import { nameOfStep } from "../base/control-table.js";
import { h } from "../base/dom.js";
import { tool } from "./transport.js";

/** @import { Player } from "./player.js" */

/** @type {Record<string, string>} the example in Kafka mode that shows a note of step mode */
export const NOTE_EXAMPLES = {
  "no-failover": "leader-unplugged",
  "restarted-leader": "leader-returns",
  "restarted-leader-loss": "leader-returns",
  "election-not-needed": "leader-returns",
  "restarted-follower": "followers-down",
  "dead-follower": "followers-down",
  "dead-follower-min-isr": "followers-down",
  "eligible-leader": "last-replica",
};

/** The course sets it. An author's site has no playground page, so its notes have no link. */
export const playgroundPage = { url: "" };

/**
 * @param {Player} player
 * @param {Set<string>} closedNotes those that the reader has closed, by id and command
 */
export function kafkaNotesView({ t, recording, step, surfaces }, closedNotes) {
  const noted = recording?.steps.findLast((each, i) =>
    i <= step && (each.kafkaNotes || nameOfStep(each.command) === "request"));
  const keyOf = (/** @type {string} */ id) => `${id} ${noted?.command}`;
  const notes = noted?.kafkaNotes?.filter(({ id }) => !closedNotes.has(keyOf(id))) ?? [];
  if (!noted || !notes[0]) return null;

  function close() {
    for (const { id } of notes) closedNotes.add(keyOf(id));
    const scrubber = surfaces.kafkaNotes.element?.parentElement?.querySelector(".scrubber");
    scrubber?.querySelector("input")?.focus(); // the button is about to go
    surfaces.kafkaNotes.draw();
  }

  const link = (/** @type {string} */ id) => playgroundPage.url && NOTE_EXAMPLES[id] && h("a",
    { href: `${playgroundPage.url}#example=${NOTE_EXAMPLES[id]}` }, t("player.kafka-example"));
  return h("div", { role: "note" },
    h("div", null,
      h("div", { class: "note-head" }, // where the link costs no line of a low window
        h("b", null, t("player.kafka-note"), " ", h("code", { translate: "no" }, noted.command)),
        link(notes[0].id)),
      notes.map(({ id, message }, i) =>
        h("p", { "data-note": id }, message, i > 0 && [" ", link(id)]))),
    tool("cross", t("player.close-note"), close));
}
