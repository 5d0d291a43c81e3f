// The saved script that a playground opens with, and the offers to open the reader's other ones.

import { Confirmation } from "../confirmation.js";
import { CODE, Disclosure, button, scroller } from "../controls.js";
import { h } from "../dom.js";
import { withSetup } from "../session/draft.js";

/** @import { ScriptSession } from "../session/session.js" */
/** @import { Uses } from "./types.js" */

export class SavedScripts {
  #parts;
  /** The reader's script from before the author changed the lesson. */
  #earlier;
  /** It opened with the reader's saved script, and has not been reset since. */
  #isResumed;
  #othersPanel;
  #deletion;
  #onSwitch = () => {};

  /** @param {Uses<"t" | "context" | "source" | "work">} parts */
  constructor(parts) {
    const { context, source, work: { script: saved } } = parts;
    this.#parts = parts;
    /** @readonly */
    this.opening = this.#withCurrentSetup(saved.text ?? source.script);
    this.#earlier = saved.earlier;
    this.#isResumed = this.opening !== source.script;
    this.#othersPanel = new Disclosure(context.update);
    this.#deletion = new Confirmation(parts.t, context.update);
  }

  /** @param {() => void} listener called before the reader switches to another script */
  onSwitch(listener) {
    this.#onSwitch = listener;
  }

  noteReset() {
    this.#isResumed = false;
  }

  /** @param {ScriptSession} session */
  view(session) {
    const { t, source: { goal, controls } } = this.#parts;
    const resumed = t(controls.includes("reset") ? "play.resumed-reset" : "play.resumed");
    return [this.#earlierView(session),
      goal !== "" && this.#isResumed && h("p", { class: "note resumed" }, resumed),
      this.#othersView(session)];
  }

  /**
   * If the course has replaced an exercise, its setup takes the place of the former one.
   * @param {string} script
   */
  #withCurrentSetup(script) {
    const { context, source: { setup } } = this.#parts;
    const { formerSetup } = context.host.dataset;
    const hasFormer = formerSetup && script.startsWith(formerSetup) && !script.startsWith(setup);
    return hasFormer ? setup + script.slice(formerSetup.length) : withSetup(setup, script);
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
        void session.edit(this.#withCurrentSetup(earlier));
      }));
  }

  /** @param {ScriptSession} session */
  #othersView(session) {
    const { t, work: { script: saved } } = this.#parts;
    const others = saved.others.filter((script) => script !== saved.text);
    if (others.length === 0) return null;
    const swap = (/** @type {string} */ script) => {
      const replaced = saved.text;
      this.#onSwitch();
      void session.edit(this.#withCurrentSetup(script));
      saved.removeOther(script);
      if (replaced !== null) saved.addOther(replaced);
    };
    const title = t("play.others", { count: others.length });
    const items = () => others.map((script) => [
      scroller(title, h("pre", CODE, script)),
      h("p", { class: "row" },
        button(t("play.others.open"), () => swap(script), { isSingle: true }),
        this.#deletion.trigger(script, t("play.others.delete"), { class: "tool" })),
      this.#deletion.view(script, { question: t("confirm.delete.question"),
        answer: t("confirm.delete"), action: () => saved.removeOther(script) }),
    ]);
    return this.#othersPanel.render(title, items, { class: "other-scripts" });
  }
}
