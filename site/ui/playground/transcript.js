// The expected transcript with its verdict, and the text that the reader's script prints.

import { Disclosure, button, scroller } from "../base/controls.js";
import { differenceView } from "../base/difference.js";
import { h } from "../base/dom.js";
import { card } from "./frame.js";
import { chooseLayout } from "../base/layouts.js";
import { icon } from "../stage/marks.js";
import { confirmation, exampleOf } from "./examples.js";
import { stepsRun } from "./shows.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Translate } from "../types.js" */
/** @import { Uses } from "./types.js" */

/** The printed text shows only the end of a long run. */
const MAX_PRINTED = 50_000;
/** A longer expected transcript is one plain text, without marks. */
const MAX_MARKED_LINES = 500;
/** Of a run that departs from the expected transcript: the last steps, and the start of each. */
const MAX_OWN_STEPS = 12;
const MAX_OWN_TEXT = 4000;
/** One line, or all the lines of a table. */
const BLOCK = /(?: {4}.*\n?)+|.+\n?/g;
/** An actor of one or two words, and what it does. */
const EVENT = /^( {2}(?:\S+ \S+(?= {2})|\S+))(.*)/s;
/** What Java says of the line before. It has no actor, but is no table. */
const QUOTE = /^( {12})(\S.*"\n?)$/;

/**
 * Puts each line's actor in a column of its own. Tables keep their columns, and scroll. No
 * character is left out: the style sheet collapses the padding.
 * @param {Translate} t
 * @param {string} text
 */
export const linesView = (t, text) => text.match(BLOCK)?.map((block) => {
  const [, actor, event] = EVENT.exec(block) ?? QUOTE.exec(block) ?? [];
  if (actor) return h("p", null, h("b", null, actor), h("span", null, event));
  const pre = h("pre", { translate: "no", class: block.startsWith(">") && "command" }, block);
  return block.startsWith("    ") ? scroller(t("play.transcript"), pre) : pre;
});

/**
 * Scrolls a box, and not the page, towards the marker's parent, by whole lines.
 * @param {HTMLElement} marker
 */
const follow = (marker) => requestAnimationFrame(() => {
  const [step, box] = [marker.parentElement, marker.closest(".lines")];
  if (!step || !box) return;
  const most = box.scrollHeight - box.clientHeight;
  const line = parseFloat(getComputedStyle(box).lineHeight);
  box.scrollTop = Math.min(step.offsetTop, most - most % line);
});

export class Transcript {
  #parts;

  /** @param {Uses<"t" | "context" | "source" | "session" | "player" | "guide">} parts */
  constructor(parts) {
    this.#parts = parts;
    /** in a lesson, the reader has asked for all of it */
    this.isWhole = false;
    /** the reader has pressed the badge of Kafka's confirmation */
    this.explainsMark = false;
    this.printedPanel = new Disclosure(parts.context.update);
    /** @type {ReturnType<Transcript["parse"]> | null} */
    this.parsed = null;
  }

  /** The what-if that is in the player. Any other script is shown against the author's. */
  get #whatIf() {
    const { guide, session } = this.#parts;
    return guide?.whatIfs.get(session.shown?.script);
  }

  /** @param {Uint8Array | null} expected */
  parse(expected) {
    const text = new TextDecoder().decode(expected ?? undefined);
    const count = text.match(/^./gm)?.length ?? 0;
    const steps = count > MAX_MARKED_LINES ? [] : text.split(/\n(?=> )/);
    return { expected, text, count,
      steps: steps.map((each) => ({ text: each, lines: linesView(this.#parts.t, each) })) };
  }

  /** Runs the script that has an expected transcript. In a guide that is never the reader's. */
  run() {
    const { source, session, guide } = this.#parts;
    const { script, story } = this.#whatIf
      ?? { script: source.script, story: { from: guide?.opening ?? 0 } };
    const range = { ...story, isFast: true };
    if (guide && session.script !== script) session.showGuided(script, range);
    else void session.replay(range);
  }

  /** @param {Child} verdict */
  expectedView(verdict) {
    const { t, context, source, session, player, guide } = this.#parts;
    const { expected, script } = this.#whatIf ?? source;
    const difference = session.verdict?.difference;
    const hasLeft = guide && !session.isGuided && session.isChanged;
    if (this.parsed?.expected !== expected) this.parsed = this.parse(expected);
    const { text, count, steps } = this.parsed;
    const departure = difference ? -1
      : player.recording?.steps.findIndex((step, i) => steps[i]?.text !== step.text) ?? -1;
    const { isSimplified } = chooseLayout(context.host); // also without a stage
    // Beside a lesson's steps, only what has been played shows, whichever script that is.
    const isCut = guide && isSimplified && !this.isWhole;
    const isOther = isCut && departure >= 0 && departure < steps.length;
    const example = exampleOf(script);
    const title = isSimplified ? t("lesson.story-golden")
      : example ? t("play.transcript-of", { title: t(`example.${example}`) })
        : t("play.expected");
    const mark = !isOther && __KLOG_CONTENT__.confirmed[example];
    const toggle = (/** @type {"isWhole" | "explainsMark"} */ name) => () => {
      this[name] = !this[name];
      context.update();
    };
    const classes = ["card transcript", isSimplified && "golden", this.isWhole && "is-whole",
      isCut && "is-cut"];
    return card({
      props: { class: classes.filter(Boolean).join(" ") },
      title,
      head: [mark && button(t("confirmed.badge", { version: mark.version }), toggle("explainsMark"),
        { "class": "badge", "aria-expanded": this.explainsMark }),
      mark && mark.sentences.includes("differs")
        && h("span", { class: "badge-note" }, t("confirmed.badge-differs", { newer: mark.newer })),
      verdict],
      tools: [
        button(t("play.all-lines", { count }), toggle("isWhole"),
          { class: "tool whole", "aria-pressed": this.isWhole }),
        button([icon("play", 18), t("run.run")], () => this.run(),
          { part: "run", class: !guide && "primary" }),
      ],
    }, mark && h("div", { class: !this.explainsMark && "paper" },
      confirmation(t, source.script)),
    difference && differenceView(t, difference),
    hasLeft && h("p", { class: "note" }, t("play.run-restores")),
    h("div", { part: "output", class: "lines", role: "group", tabindex: 0,
      "aria-label": t("play.expected") },
    steps.length > 0 ? this.stepsView(steps, departure) : h("pre", { translate: "no" }, text)));
  }

  /**
   * Returns the step to keep in view: the playhead's, or at rest the sentence's or a table that
   * follows. A table has no events, so the playhead never stands on it.
   */
  currentStep() {
    const { recording, step, stepsDone, isPlaying, playhead } = this.#parts.player;
    if (isPlaying || step < 0) return step;
    const silent = recording?.steps.slice(step + 1, stepsDone) ?? [];
    const table = silent.findLastIndex(({ text }) => text.trimEnd().split("\n", 3).length > 2);
    return table < 0 ? playhead.told?.event.step ?? step : step + 1 + table;
  }

  /**
   * Marks each step that has been played. Another script is followed as far as it agrees, and then
   * in lines of its own.
   * @param {{ text: string, lines: Child }[]} expected
   * @param {number} departure the first step that differs, or -1
   */
  stepsView(expected, departure) {
    const { t, player, session, guide } = this.#parts;
    const steps = stepsRun(session);
    const shown = player.recording?.steps;
    const agreed = departure >= 0 ? departure : (shown ?? expected).length;
    const done = shown ? player.stepsDone : guide?.opening ?? 0;
    const current = Math.max(0, shown ? this.currentStep() : done - 1);
    const key = [current, done, !shown, this.isWhole].join(); // a change of any moves the window
    /** @type {(lines: Child, at: number, state?: string) => Child} at: its place in the run */
    const stepView = (lines, at, state = "") => h("div", {
      "class": `step${at < done ? "" : at === current ? " begun" : " later"}`,
      "aria-current": at === current ? "step" : null, "data-state": state,
      "data-hint": at === 0 && player.step < 0 && t("play.more-follows"),
    }, lines, at === current && h("i", { key, mount: follow }));
    const end = Math.max(done, current + 1);
    const start = Math.max(agreed, end - MAX_OWN_STEPS);
    const own = (shown ?? []).slice(start, end).map(({ text }, i) =>
      stepView(linesView(t, text.slice(0, MAX_OWN_TEXT)), start + i));
    return [
      expected.map(({ text, lines }, i) => {
        const step = i < Math.min(agreed, done) && steps?.[i];
        return [i > 0 && "\n", stepView(lines, i < agreed ? i : Infinity,
          !step ? "" : step.text === text ? "same" : "differs")];
      }),
      own.length > 0 && [h("div", { class: "own" }, t("play.this-run")), own],
    ];
  }

  /**
   * What the script's last `show frame` has printed. No picture shows it, and the reader needs its
   * positions in order to write a `request`.
   */
  frameView() {
    const { t, session } = this.#parts;
    const step = session.shown?.steps.findLast(({ command }) => command === "show frame");
    return step && h("div", { class: "shown-frame" },
      scroller(t("play.transcript"), h("pre", { translate: "no" },
        step.text.slice(0, MAX_PRINTED))));
  }

  /**
   * What the script has printed up to the playhead.
   * @param {boolean} isFolded
   */
  printedView(isFolded) {
    const { t, session, player } = this.#parts;
    const text = () => scroller(t("play.transcript"), h("pre", { translate: "no" },
      stepsRun(session)?.slice(0, player.stepsBegun).map((step) => step.text)
        .join("\n").slice(-MAX_PRINTED)));
    return isFolded ? this.printedPanel.render(t("play.transcript"), text, { part: "output" })
      : h("div", { part: "output" }, text());
  }
}
