// Asks the engine about something that may change faster than the engine answers.

import { button } from "../base/controls.js";
import { h } from "../base/dom.js";
import { errorText } from "../base/error-text.js";

/** @import { CallOptions } from "../../embed/klog.mjs" */
/** @import { Translate } from "../types.js" */

/**
 * At most one request is under way. Changes in the meantime lead to one more, so that an outdated
 * answer is always about to be replaced. No request is aborted, since that would end the worker.
 * @template Answer
 */
export class NewestAnswer {
  /** @type {Answer | null} null before the first answer, and after a failure */
  value = null;
  /** @type {unknown} of the last request */
  error = null;
  isBusy = false;
  #isOutdated = false;
  #ask;
  #update;

  /**
   * @param {(call: CallOptions) => Promise<Answer>} ask makes a request about the present state
   * @param {() => void} update is called after each answer or failure
   */
  constructor(ask, update) {
    this.#ask = ask;
    this.#update = update;
  }

  refresh() {
    this.#isOutdated = true;
    if (!this.isBusy) void this.#catchUp();
  }

  /**
   * Says why there is no answer.
   * @param {Translate} t
   */
  placeholderView(t) {
    if (!this.error) return h("p", { class: "files-waiting", role: "status" }, t("run.loading"));
    const retry = () => {
      this.refresh();
      this.#update();
    };
    return h("div", null,
      h("p", { class: "alert", role: "alert" }, errorText(t, this.error)),
      button(t("lazy.retry"), retry, { disabled: this.isBusy }));
  }

  async #catchUp() {
    this.isBusy = true;
    this.#isOutdated = false;
    try {
      // An element's engine needs a signal with every call.
      this.value = await this.#ask({ signal: new AbortController().signal });
      this.error = null;
    } catch (error) {
      this.value = null;
      this.error = error;
    }
    this.isBusy = false;
    if (this.#isOutdated) this.refresh();
    this.#update();
  }
}
