// The line in the page's foot: saves the course, says how that goes, and removes it again.

import { cachePrefix, cachesOf } from "../../sw/names.js";
import { button } from "../../ui/controls.js";
import { h } from "../../ui/dom.js";
import { mount } from "../dom.js";
import { serviceWorkers } from "../service.js";
import { ask, installed, ownRegistration, register, saves, tell } from "./registration.js";
import { Runs } from "./run-lock.js";
import { UpdateNotice } from "./update-notice.js";

/** @import { Fault, Saved, ToPage } from "../../sw/scope.js" */
/** @import { Page } from "../course.js" */

/**
 * Why the course could not be saved.
 * @typedef {Fault | { code: "insecure" | "no-worker" | "off" }
 *   | { code: "refused", message: string }
 *   | { code: "no-room", room: string, needed: string }} WhyNot
 */

/** How often it is said how much has come. */
const SAY_EVERY_MS = 1000;
/** So long after a worker failed its own words for it may come. */
const WORDS_MS = 2000;

/**
 * "part": there is a worker, and not all of what it should have.
 * @typedef {"none" | "saving" | "part" | "saved" | "removing"} State
 */

/** @param {number} bytes */
const megabytes = (bytes) => (bytes / 1e6).toFixed(1);

/** @type {(footer: HTMLElement, page: Page) => Saver} */
export const enableSaving = (footer, page) => new Saver(footer, page);

/** The button that saves the course, and its status line. */
class Saver {
  /**
   * @param {HTMLElement} footer
   * @param {Page} page
   */
  constructor(footer, { t, root: { href: scope } }) {
    const { offlineMb } = document.documentElement.dataset;
    /** @private */
    this.t = t;
    /** @private the address of the site's root */
    this.scope = scope;
    /** @private */
    this.needed = 1e6 * Number(offlineMb);
    /** @private @type {State} */
    this.state = "none";
    /** @private the reader wants no more fetched; a worker that had not begun has not heard it */
    this.isStopping = false;
    /** @private how much has come, to be said at the next time */
    this.come = "";
    /** @private @type {number | undefined} */
    this.timer = undefined;
    /** @private @type {(why: WhyNot) => void} */
    this.onFault = () => {};

    /** @private */
    this.text = { status: "", alert: "" };
    /** @private */
    this.render = mount((container) => footer.append(container), () => [
      h("p", null, button(t(`save.button.${this.state}`, { mb: offlineMb }), () => this.press()),
        " ", h("span", { role: "status" }, this.text.status)),
      h("p", { class: "alert", role: "alert", hidden: !this.text.alert }, this.text.alert),
    ]);
    this.render();
    /** @private */
    this.notice = new UpdateNotice(footer, t, new Runs(scope));
    /** @private */
    this.channel = new BroadcastChannel(`${cachePrefix({ scope })}saver`);
    this.channel.addEventListener("message", () => this.look());
    this.listen();
    /** @private */
    this.ready = this.look();
    void this.ready.then(() => this.greet());
  }

  /** Does what the button says. */
  async press() {
    const asked = this.state; // what the button said when it was pressed
    await this.ready;
    // Whoever pressed "Save" has not asked to remove what turned out to be saved, or to stop.
    if (asked !== this.state && this.state !== "part") return;
    switch (this.state) {
      case "none": case "part": return this.save();
      case "saving": return this.stop();
      case "saved": return this.remove();
    }
  }

  /** @private */
  listen() {
    const workers = serviceWorkers();
    if (!workers) return;
    workers.addEventListener("message", (/** @type {MessageEvent<ToPage>} */ { data }) => {
      if (data?.scope !== this.scope) return;
      const { news } = data;
      switch (news.type) {
        case "moved":
          this.notice.moved();
          break;
        case "progress":
          if (this.isStopping) void this.stop();
          else this.progress(news.loaded, news.total);
          break;
        case "fault":
          if (this.state !== "saved") this.onFault(news.fault);
          else if (news.fault.code !== "stopped") this.fail("update-failed", news.fault);
      }
    });
    workers.startMessages();
    workers.addEventListener("controllerchange", () => this.look());
  }

  /**
   * Says what there is, without being asked.
   * @private
   */
  async look() {
    if (this.state === "saving" || this.state === "removing") return;
    const registration = await ownRegistration(this.scope);
    if (!registration) {
      this.notice.forget();
      this.show("none", "");
      return;
    }
    if (registration.installing && !registration.active) {
      void this.save(); // another tab has begun it, or one that is closed
      return;
    }
    if (registration.active) await this.tell(await ask(registration.active, "state"));
    this.notice.watch(registration);
  }

  /**
   * Has the next version looked for, and what no tab needs any more dropped.
   * @private
   */
  async greet() {
    const registration = await ownRegistration(this.scope);
    if (!registration) return;
    tell(registration.active, "tidy");
    await registration.update().catch(() => {}); // whatever a host sends in its place, this stays
  }

  /** @private */
  async save() {
    const before = this.state;
    this.alert("");
    this.show("saving", this.t("save.progress", { loaded: "0.0", total: megabytes(this.needed) }));
    try {
      await this.isPossible();
      navigator.storage?.persist?.().catch(() => {}); // some browsers ask their reader first
      const state = await this.filled();
      if (!state) throw /** @type {WhyNot} */ ({ code: "off" });
      await this.tell(state);
      const registration = await ownRegistration(this.scope);
      if (registration) this.notice.watch(registration);
      this.channel.postMessage("saved");
    } catch (error) {
      const why = /** @type {WhyNot} */ (error);
      const isPart = before === "part";
      const isStopped = why.code === "stopped";
      if (before === "none") await this.takeBack();
      if (isPart) this.show("part", this.t("save.part"));
      else this.show("none", isStopped ? this.t("save.stopped") : "");
      if (!isStopped) this.fail(isPart ? "partly-failed" : "failed", why);
    }
  }

  /**
   * Leaves nothing behind of a save that failed, unless there is a course that is whole. A browser
   * that lends neither workers nor caches has kept nothing.
   * @private
   */
  async takeBack() {
    const registration = await ownRegistration(this.scope).catch(() => null);
    const active = registration?.active;
    if (active && (await ask(active, "state"))?.isWhole) return;
    await registration?.unregister();
    await this.drop().catch(() => {});
  }

  /**
   * Errors: a WhyNot.
   * @private
   */
  async isPossible() {
    /** @type {WhyNot | null} */
    let why = null;
    const { storage } = navigator;
    if (!window.isSecureContext) why = { code: "insecure" };
    else if (!serviceWorkers() || typeof caches !== "object") why = { code: "no-worker" };
    else {
      /** @type {StorageEstimate} */
      const { quota = Infinity, usage = 0 } = await storage?.estimate?.().catch(() => ({})) ?? {};
      const [room, { needed }] = [Math.max(0, quota - usage), this];
      if (room < needed) {
        why = { code: "no-room", room: megabytes(room), needed: megabytes(needed) };
      }
    }
    if (why) throw why;
  }

  /**
   * Gives what is saved once all of it is.
   *
   * Errors: a WhyNot.
   * @private
   * @returns {Promise<Saved | null>} null: the worker is not one that saves
   */
  async filled() {
    /** @type {Promise<WhyNot>} */
    const told = new Promise((resolve) => {
      this.onFault = resolve;
    });
    const fault = async () => {
      const why = await Promise.race([told,
        new Promise((resolve) => setTimeout(() => resolve(null), WORDS_MS))]);
      if (!why && !await saves(this.scope)) return { code: "off" };
      return why ?? { code: "other", message: "no word of why" };
    };
    const begun = await ownRegistration(this.scope);
    const registration = begun?.installing ? begun : await register(this.scope);
    const { installing } = registration;
    const outcome = installing && await installed(registration, installing);
    if (outcome === "gone") return null;
    if (outcome === "failed") throw await fault();
    const active = registration.active ?? registration.waiting;
    let state = active && await ask(active, "state");
    if (active && state && !state.isWhole) {
      state = await newest(registration) ?? await ask(active, "fill");
      if (!state?.isWhole) throw await fault();
    }
    return state;
  }

  /** @private */
  async stop() {
    this.isStopping = true;
    const registration = await ownRegistration(this.scope);
    tell(registration?.installing ?? registration?.active ?? null, "stop");
  }

  /** @private */
  async remove() {
    this.show("removing", "");
    await this.stop(); // a browser removes nothing while a new version is on its way
    await (await ownRegistration(this.scope))?.unregister();
    await this.drop().catch(() => {});
    this.notice.forget();
    this.alert("");
    this.show("none", this.t("save.removed"));
    this.channel.postMessage("removed");
  }

  /**
   * Drops all that this copy of the site has saved.
   * @private
   */
  async drop() {
    if (typeof caches !== "object") return;
    for (const name of await cachesOf({ scope: this.scope })) await caches.delete(name);
  }

  /**
   * Says what is saved.
   * @private
   * @param {Saved | null} saved
   */
  async tell(saved) {
    if (!saved) return this.show("none", "");
    if (!saved.isWhole) return this.show("part", this.t("save.part"));
    const isLasting = await navigator.storage?.persisted?.().catch(() => false) ?? false;
    this.show("saved", this.t(isLasting ? "save.done" : "save.done-evictable", saved));
  }

  /**
   * @private
   * @param {number} loaded
   * @param {number} total
   */
  progress(loaded, total) {
    this.come = this.t("save.progress", { loaded: megabytes(loaded), total: megabytes(total) });
    this.timer ??= window.setTimeout(() => {
      this.timer = undefined;
      if (this.state === "saving") this.text.status = this.come;
      this.render();
    }, SAY_EVERY_MS);
  }

  /**
   * @private
   * @param {State} state
   * @param {string} said
   */
  show(state, said) {
    this.state = state;
    this.isStopping = false;
    this.text.status = said;
    this.render();
  }

  /**
   * @private
   * @param {string} said none: the alert goes
   */
  alert(said) {
    this.text.alert = said;
    this.render();
  }

  /**
   * @private
   * @param {"failed" | "partly-failed" | "update-failed"} key
   * @param {WhyNot} why
   */
  fail(key, why) {
    const reason = this.t(`save.error.${why.code}`, why);
    this.alert(this.t(`save.${key}`, { reason }));
  }
}

/**
 * Has the host's own version take over from one that is not whole: the host has no other any more.
 * @param {ServiceWorkerRegistration} registration
 * @returns {Promise<Saved | null>} null: there is no newer one, or it could not be saved
 */
async function newest(registration) {
  await registration.update().catch(() => {});
  const { installing } = registration;
  if (installing && await installed(registration, installing) === "failed") return null;
  const newer = registration.waiting;
  if (!newer) return null;
  const state = await ask(newer, "state");
  if (!state?.isWhole) return null;
  tell(newer, "take");
  return state;
}
