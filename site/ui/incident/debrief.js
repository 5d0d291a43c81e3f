// The result of a replay, and what a solved incident reveals.

import { CODE, scroller } from "../controls.js";
import { h } from "../dom.js";
import { playgroundPage } from "../player/kafka-notes.js";
import { shareLink } from "../share-link.js";
import { asWritten } from "../source/writing.js";
import { icon } from "../stage/shapes.js";
import { labelText } from "./markup.js";

/** @import { Disclosure } from "../controls.js" */
/** @import { Child } from "../dom.js" */
/** @import { EmbedPanel } from "../embed-this/panel.js" */
/** @import { Parts } from "./layout.js" */
/** @import { Replay } from "./session.js" */

/**
 * Says whether a replay has solved the incident, and what the reader had changed for it.
 * @type {(parts: Pick<Parts, "t" | "attempt" | "session">, replay: Replay) => Child}
 */
export function resultView({ t, attempt, session: { isSolved } }, { chosen }) {
  const changes = attempt.changesMadeBy(chosen).map(({ change, from, to }) => {
    const values = { label: labelText(change.label), from: from.label.text, to: to.label.text };
    return h("p", null, t("incident.changed", values));
  });
  return h("div", { class: "replay-result", tabindex: -1 },
    icon(isSolved ? "ok" : "cross", 24),
    h("div", null, h("b", null, t(isSolved ? "incident.solved" : "incident.not-solved")),
      changes));
}

/** @type {(parts: Pick<Parts, "t" | "attempt" | "context" | "source">, replay: Replay) => Child} */
export function explanationView({ t, attempt, context, source }, { chosen }) {
  const costs = attempt.changesMadeBy(chosen).map(({ change, to }) =>
    h("div", { dir: "auto" }, chosen.length > 1 && `${labelText(change.label)}: `, to.cost));
  return h("div", { class: "words explanation" },
    asWritten(context, "explanation", source.explanation),
    h("div", { class: "costs" }, h("b", null, t("incident.cost")), costs));
}

/**
 * Offers the script with the reader's fix, and the code that embeds the incident.
 * @param {Pick<Parts, "t" | "context" | "source" | "markup">} parts
 * @param {string} script
 * @param {{ scriptPanel: Disclosure, embedPanel: EmbedPanel }} panels
 */
export function takeAwayView({ t, context, source, markup }, script, { scriptPanel, embedPanel }) {
  const { course, host } = context;
  const scriptView = () => [
    scroller(t("play.script"), h("pre", CODE, script)),
    course && h("a", { href: shareLink(playgroundPage.url, script) }, t("incident.open-script")),
  ];
  const embed = () => ({
    attributes: { icons: host.getAttribute("icons") ?? "" },
    script: source.script,
    goal: source.goal,
    hints: source.hints,
    explanation: source.explanation,
    incident: markup,
  });
  return h("div", { class: "take-away" },
    scriptPanel.render(t("incident.script"), scriptView, { part: "script" }),
    course?.embed && embedPanel.view(t, context, embed));
}
