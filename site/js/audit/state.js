// The state of an audit: the reader's text and changes, and the engine's report on them. It is kept
// in memory only.

import { Controller } from "../../ui/controller.js";

/** @import { Session } from "../../embed/session.js" */
/** @import { Call, Outcome, Translate } from "../../ui/types.js" */
/** @import { Answer, Report } from "./answer.js" */

const TYPING_MS = 300;

export class Audit {
  /**
   * @param {Translate} t
   * @param {{ lang: string, loadEngine: Session["loadEngine"], onChange: () => void }} page
   */
  constructor(t, page) {
    this.t = t;
    this.page = page;
    this.controller = new Controller({ t, onChange: page.onChange });
    this.text = "";
    /** that of a link, whose text does not tell */
    this.client = "";
    /** @type {Record<string, string>[]} one for each Undo */
    this.steps = [];
    /** @type {string[]} the problems for which a remedy is asked, the latest first */
    this.wanted = [];
    /** @type {Report | null} */
    this.report = null;
    /** the report is about earlier input */
    this.isStale = false;
    this.error = "";
    /** @type {{ setting: string, message: string } | null} a change that the engine refused */
    this.invalid = null;
    /** @type {{ id: string, plays: boolean } | null} the open row; null until one opens itself */
    this.open = null;
    /** @private @type {ReturnType<typeof setTimeout> | undefined} */
    this.typingTimer = undefined;
  }

  /** @returns {Record<string, string>} */
  get changes() {
    return Object.assign({}, ...this.steps);
  }

  /**
   * Starts again with other settings.
   * @param {string} text
   */
  load(text, client = "") {
    this.forget();
    Object.assign(this, { text, client });
    this.invalidate();
    return this.check();
  }

  /** Drops what the reader has added to the text. */
  forget() {
    Object.assign(this, { client: "", steps: [], open: null });
  }

  /** @param {string} text */
  type(text) {
    this.text = text;
    this.invalidate();
    this.typingTimer = setTimeout(() => this.check(), TYPING_MS);
  }

  /** @param {Record<string, string>} values */
  change(values) {
    this.steps.push(values);
    this.invalidate();
    return this.check();
  }

  /** One setting, even at its default, is enough for a search. */
  checkDefaults() {
    const [first] = this.report?.settings ?? [];
    return first && this.change({ [first.name]: first.value });
  }

  undo() {
    this.steps.pop();
    this.invalidate();
    return this.check();
  }

  /** @param {string} id of a problem, or "" to close the open row */
  watch(id) {
    this.open = { id, plays: true };
    this.page.onChange();
  }

  /** @param {string} id of a problem */
  seekRemedy(id) {
    this.wanted.unshift(id);
    return this.check();
  }

  /** Starts or continues the search. */
  check() {
    clearTimeout(this.typingTimer);
    this.typingTimer = undefined;
    return this.controller.run((call) => this.search(call));
  }

  /** @private */
  invalidate() {
    clearTimeout(this.typingTimer);
    Object.assign(this, { isStale: true, wanted: [], invalid: null });
    if (this.open) this.open.plays = false;
    this.page.onChange();
  }

  /**
   * @private
   * @param {Call} call
   * @returns {Promise<Outcome>}
   */
  async search(call) {
    const { page, controller } = this;
    const engine = await page.loadEngine();
    if (!engine.rung) await engine.start(call);
    const isCurrent = () => !call.signal.aborted && !controller.hasWaitingTask && !this.typingTimer;
    for (let hasMore = true; hasMore && isCurrent();) {
      controller.set("running");
      const bytes = new TextEncoder().encode(this.text); // a call transfers them
      // A call is short, and to abort it would end the worker, which also plays the findings.
      const { json } = await engine.call("audit", [bytes, { client: this.client, ...this.changes,
        lang: page.lang, remedies: this.wanted.join(" ") }]);
      if (engine.rung === "main") await new Promise((resolve) => void setTimeout(resolve));
      hasMore = isCurrent() && this.accept(JSON.parse(`${json}`));
    }
    return { state: "idle", words: "" };
  }

  /**
   * Takes an answer, and reports whether to ask again.
   * @private
   * @param {Answer} answer
   */
  accept(answer) {
    if ("invalid" in answer) {
      const [setting = ""] = Object.keys(this.steps.pop() ?? {});
      this.invalid = { setting, message: answer.invalid };
      return setting !== "";
    }
    this.isStale = false;
    [this.report, this.error] = "error" in answer ? [null, answer.error] : [answer, ""];
    const { rows = [], progress = null } = this.report ?? {};
    // Once one fault has been tried, a finding opens and asks for its remedy.
    const first = rows.find(({ finding }) => finding?.losesData)
      ?? rows.find(({ finding }) => finding);
    if (!this.open && first && rows.every(({ verdict, interim }) => verdict ?? interim)) {
      this.open = { id: first.id, plays: false };
      this.wanted.push(first.id);
      return true;
    }
    return progress !== null;
  }
}
