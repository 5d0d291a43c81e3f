// The result of a replay, and what a solved incident reveals.

import { CODE, scroller } from "../base/controls.js";
import { h } from "../base/dom.js";
import { playgroundPage } from "../player/kafka-notes.js";
import { shareLink } from "../base/share-link.js";
import { asWritten } from "../source/writing.js";
import { icon } from "../stage/shapes.js";
import { quotedNames, storedChoiceText } from "./choice-text.js";
import { labelText } from "./markup.js";

/** @import { Disclosure } from "../base/controls.js" */
/** @import { Child } from "../base/dom.js" */
/** @import { EmbedPanel } from "../embed-this/panel.js" */
/** @import { Parts } from "./layout.js" */
/** @import { Replay } from "./session.js" */

/**
 * Says whether a replay has solved the incident, and what the reader had changed for it. Without a
 * replay, an earlier fix has solved it.
 * @type {(parts: Pick<Parts, "t" | "attempt" | "session" | "effect">) => Child}
 */
export function resultView({ t, attempt, session, effect }) {
  const { isSolved, lastReplay } = session;
  const changes = attempt.changesMadeBy(lastReplay?.chosen ?? []).map(({ change, from, to }) => {
    const values = { label: labelText(change.label), from: from.label.text, to: to.label.text };
    return h("p", null, t("incident.changed", values));
  });
  return h("div", { class: "replay-result", tabindex: -1 },
    icon(isSolved ? "ok" : "cross", 24),
    h("div", null, h("b", null, t(isSolved ? "incident.solved" : "incident.not-solved")),
      lastReplay ? changes : h("p", null, t("incident.earlier")),
      !isSolved && h("div", { class: "effect" }, effect().map((line) => h("p", null, line)))));
}

/**
 * @param {Pick<Parts, "t" | "attempt" | "context" | "source">} parts
 * @param {Replay | null} replay
 */
export function explanationView(parts, replay) {
  const written = asWritten(parts.context, "explanation", parts.source.explanation);
  const sections = replay
    ? [needlessView(parts, replay), written, costsView(parts, replay), earlierFixesView(parts)]
    : [earlierFixesView(parts), written];
  return h("div", { class: "words explanation" }, sections);
}

/** @type {(parts: Pick<Parts, "t" | "attempt">, replay: Replay) => Child} */
function needlessView({ t, attempt }, { needless }) {
  if (!needless) return null;
  const names = quotedNames(t, attempt, needless.choices);
  return h("div", { "class": "needless", "aria-live": "polite", "aria-atomic": true },
    h("b", null, t("incident.needless")), t(`incident.needless.${needless.kind}`, { names }));
}

/** @type {(parts: Pick<Parts, "t" | "attempt">, replay: Replay) => Child} */
function costsView({ t, attempt }, { chosen }) {
  const costs = attempt.changesMadeBy(chosen).map(({ change, to }) =>
    h("div", { dir: "auto" }, chosen.length > 1 && `${labelText(change.label)}: `, to.cost));
  return h("div", { class: "costs" }, h("b", null, t("incident.cost")), costs);
}

/** @type {(parts: Pick<Parts, "t" | "attempt">) => Child} */
function earlierFixesView({ t, attempt }) {
  const fixes = attempt.earlierFixes.map((edits) =>
    h("div", null, edits.map((edit) => h("div", null, storedChoiceText(attempt, edit)))));
  return fixes.length > 0
    && h("div", { class: "earlier-fixes" }, h("b", null, t("incident.earlier-fixes")), fixes);
}

/**
 * Offers the script with the reader's fix, and the code that embeds the incident.
 * @param {Pick<Parts, "t" | "context" | "source" | "markup">} parts
 * @param {Replay | null} replay
 * @param {{ scriptPanel: Disclosure, embedPanel: EmbedPanel }} panels
 */
export function takeAwayView({ t, context, source, markup }, replay, { scriptPanel, embedPanel }) {
  const { course, host } = context;
  const script = replay?.answer.script ?? source.script;
  const title = t(replay ? "incident.script" : "incident.script.original");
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
    scriptPanel.render(title, scriptView, { part: "script" }),
    course?.embed && embedPanel.view(t, context, embed));
}
