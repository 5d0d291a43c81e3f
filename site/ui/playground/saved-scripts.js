// The saved script that a playground opens with, and the offers to open the reader's other ones.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { OtherScripts } from "../widget/other-scripts.js";
import { SNAPSHOTS_OFF } from "../saved/migrations.js";
import { withSetup } from "../session/draft.js";

/** @import { ScriptSession } from "../session/session.js" */
/** @import { Uses } from "./types.js" */

export class SavedScripts {
  #parts;
  /** The reader's script from before the author changed the lesson. */
  #earlier;
  /** It opened with the reader's saved script, and has not been reset since. */
  #isResumed;
  #others;

  /** @param {Uses<"t" | "context" | "source" | "work">} parts */
  constructor(parts) {
    const { context, source, work: { script: saved } } = parts;
    this.#parts = parts;
    /** @readonly */
    this.opening = this.own;
    this.#earlier = saved.earlier;
    this.#isResumed = this.opening !== source.script;
    this.#others = new OtherScripts(parts.t, context.update);
  }

  /** The reader's saved script, or else the author's. */
  get own() {
    const { source, work } = this.#parts;
    return this.#withCurrentSetup(work.script.text ?? source.script);
  }

  noteReset() {
    this.#isResumed = false;
  }

  /**
   * @param {ScriptSession} session
   * @param {boolean} hasOthers false if the layout has another place for them
   */
  view(session, hasOthers = true) {
    const { t, source: { goal, controls } } = this.#parts;
    const resumed = t(controls.includes("reset") ? "play.resumed-reset" : "play.resumed");
    const isResumed = this.#isResumed && (session.isGuided || session.script === this.own);
    return [this.#earlierView(session),
      goal !== "" && isResumed && h("p", { class: "note resumed" }, resumed),
      hasOthers && this.othersView(session)];
  }

  /**
   * If the course has replaced an exercise, its setup takes the place of the former one.
   * @param {string} script
   */
  #withCurrentSetup(script) {
    const { context, source: { setup } } = this.#parts;
    const { formerSetup } = context.host.dataset;
    if (!formerSetup || script.startsWith(setup)) return withSetup(setup, script);
    const former = [script, SNAPSHOTS_OFF + script].find((text) => text.startsWith(formerSetup));
    return former ? setup + former.slice(formerSetup.length) : withSetup(setup, script);
  }

  /** @param {ScriptSession} session */
  #earlierView(session) {
    const { t, context } = this.#parts;
    const earlier = this.#earlier;
    // An author's pages may differ only in their query, which is no part of a saved key.
    const text = t(context.course ? "play.earlier" : "play.earlier-or-other");
    return earlier !== null && h("p", { class: "row note" }, text,
      button(t("play.restore"), () => {
        this.#earlier = null;
        void session.replace(this.#withCurrentSetup(earlier));
      }));
  }

  /** @param {ScriptSession} session */
  othersView(session) {
    const { t, work: { script: saved } } = this.#parts;
    const others = saved.others.filter((script) => script !== saved.text);
    return this.#others.view(t("play.others", { count: others.length }), others, {
      open: (script) => void session.replace(this.#withCurrentSetup(script)),
      remove: (script) => saved.removeOther(script),
    });
  }
}
