// A new version of the course is offered, never forced: it waits beside the old one until a reader
// takes it, and no run is ended for it.

import { activity } from "../../ui/controller.js";
import { button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { mount } from "../dom.js";
import { tell } from "./registration.js";

/** @import { Translate } from "../../ui/types.js" */
/** @import { Runs } from "./run-lock.js" */

/** Tells of the new version, below the line of the saved one. */
export class UpdateNotice {
  /**
   * @param {HTMLElement} footer
   * @param {Translate} t
   * @param {Runs} runs
   */
  constructor(footer, t, runs) {
    /** @private */
    this.runs = runs;
    /** @private @type {ServiceWorkerRegistration | null} */
    this.registration = null;
    /** @private the key of the message; "" hides the notice */
    this.message = "";
    /** @private */
    this.render = mount((container) => footer.append(container), () =>
      h("p", { hidden: !this.message }, h("span", { role: "status" }, t(`update.${this.message}`)),
        " ", button(t(this.isBehind ? "update.reload" : "update.use"), () => this.press())));
    /** @private no run is in its way */
    this.isOffered = false;
    /** @private whether all other tabs have moved, and this one has not */
    this.isBehind = false;
    activity.addEventListener("change", () => {
      this.draw();
      if (!this.runs.areHere) void this.offer();
    });
    document.addEventListener("visibilitychange", () => {
      if (this.isBehind && document.hidden && !this.runs.areHere) location.reload();
    });
  }

  /**
   * Offers what the registration has waiting, now or later.
   * @param {ServiceWorkerRegistration} registration
   */
  watch(registration) {
    if (this.registration !== registration) {
      this.registration = registration;
      registration.addEventListener("updatefound", () => this.follow(registration.installing));
    }
    this.follow(registration.installing);
    this.follow(registration.waiting);
    void this.offer();
  }

  /** The course was removed, and what waited with it. */
  forget() {
    this.registration = null;
    this.draw();
  }

  /** The new version has taken over: this tab follows, at once if nothing is run in it. */
  moved() {
    if (!navigator.serviceWorker.controller) return; // it came from the network, and stays there
    if (!this.runs.areHere) location.reload();
    this.isBehind = true;
    this.draw();
  }

  /**
   * @private
   * @param {ServiceWorker | null} worker
   */
  follow(worker) {
    worker?.addEventListener("statechange", () => {
      if (["installed", "redundant"].includes(worker.state)) void this.offer();
    });
  }

  /** @private */
  async offer() {
    if (!this.registration?.waiting) { // it took over, or the host took it back
      this.isOffered = false;
      this.draw();
      return;
    }
    await this.runs.none(() => {});
    this.isOffered = !this.runs.areHere;
    this.draw();
  }

  /**
   * Shows what there is to press, and nothing while this tab runs something.
   * @private
   */
  draw(message = this.isBehind ? "behind" : "ready") {
    const { isBehind, registration, runs } = this;
    if (runs.areHere) this.isOffered = false;
    const isThere = isBehind || Boolean(this.isOffered && registration?.waiting);
    this.message = isThere && !runs.areHere ? message : "";
    this.render();
  }

  /** @private */
  async press() {
    if (this.isBehind) {
      location.reload();
      return;
    }
    this.draw("busy");
    await this.runs.none(() => tell(this.registration?.waiting ?? null, "take"));
  }
}
