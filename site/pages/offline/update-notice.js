// Offers a new version of the saved course. It waits until the reader accepts it, and never
// interrupts a run.

import { activity } from "../../ui/base/controller.js";
import { button } from "../../ui/base/controls.js";
import { h } from "../../ui/base/dom.js";
import { reloading } from "../../ui/base/reload.js";
import { mount } from "../dom.js";
import { post, waitForInstall } from "./registration.js";

/** @import { Translate } from "../../ui/types.js" */
/** @import { RunLock } from "./run-lock.js" */

/** The notice of a new version, below the save button. */
export class UpdateNotice {
  /**
   * @param {HTMLElement} footer
   * @param {Translate} t
   * @param {RunLock} lock
   */
  constructor(footer, t, lock) {
    /** @private */
    this.lock = lock;
    /** @private @type {ServiceWorkerRegistration | null} */
    this.registration = null;
    /** @private the key of the message; "" hides the notice */
    this.message = "";
    /** @private */
    this.render = mount((container) => footer.append(container), () =>
      h("p", { hidden: !this.message }, h("span", { role: "status" }, t(`update.${this.message}`)),
        " ", button(t(this.isBehind ? "update.reload" : "update.use"), () => this.press())));
    /** @private no tab is running anything */
    this.isOffered = false;
    /** @private the other tabs have the new version, and this one does not */
    this.isBehind = false;
    reloading.prepare = () => this.takeNewest();
    activity.addEventListener("change", () => {
      this.update();
      if (!this.lock.isBusy) void this.offer();
    });
    document.addEventListener("visibilitychange", () => {
      if (this.isBehind && document.hidden && !this.lock.isBusy) location.reload();
    });
  }

  /**
   * Offers the registration's waiting worker, now or when it has one.
   * @param {ServiceWorkerRegistration} registration
   */
  watch(registration) {
    if (this.registration !== registration) {
      this.registration = registration;
      registration.addEventListener("updatefound", () => this.watchWorker(registration.installing));
    }
    this.watchWorker(registration.installing);
    this.watchWorker(registration.waiting);
    void this.offer();
  }

  /** Hides the offer, because the saved course was removed. */
  clear() {
    this.registration = null;
    this.update();
  }

  /** Reloads this tab after the new version has taken over, unless it is running something. */
  onTakeover() {
    if (!navigator.serviceWorker.controller) return; // this page came from the network
    if (!this.lock.isBusy) location.reload();
    this.isBehind = true;
    this.update();
  }

  /**
   * @private
   * @param {ServiceWorker | null} worker
   */
  watchWorker(worker) {
    worker?.addEventListener("statechange", () => {
      if (["installed", "redundant"].includes(worker.state)) void this.offer();
    });
  }

  /** @private */
  async offer() {
    if (!this.registration?.waiting) { // it took over, or the host rolled back
      this.isOffered = false;
      this.update();
      return;
    }
    await this.lock.whenIdle(() => {});
    this.isOffered = !this.lock.isBusy;
    this.update();
  }

  /**
   * Shows the notice, except while this tab is running something.
   * @private
   */
  update(message = this.isBehind ? "behind" : "ready") {
    const { isBehind, registration, lock } = this;
    if (lock.isBusy) this.isOffered = false;
    const hasUpdate = isBehind || Boolean(this.isOffered && registration?.waiting);
    this.message = hasUpdate && !lock.isBusy ? message : "";
    this.render();
  }

  /**
   * Moves to the newest version, if there is one. Until then, a reload opens the saved page again.
   * @private
   */
  async takeNewest() {
    const { registration } = this;
    if (!registration) return;
    await registration.update();
    if (registration.installing) await waitForInstall(registration, registration.installing);
    await this.lock.whenIdle(() => new Promise((resolve) => {
      const { waiting } = registration;
      if (!waiting) return resolve();
      waiting.addEventListener("statechange", () => resolve());
      post(waiting, "take");
    }));
  }

  /** @private */
  async press() {
    if (this.isBehind) {
      location.reload();
      return;
    }
    this.update("busy");
    await this.lock.whenIdle(() => post(this.registration?.waiting ?? null, "take"));
  }
}
