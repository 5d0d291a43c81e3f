// The footer's button that saves the course for offline use, and shows progress. Once the course
// is saved, the button opens a menu that adds what was left out, or removes the course.

import { cachesOf } from "../sw/names.js";
import { button } from "../../ui/base/controls.js";
import { h, render } from "../../ui/base/dom.js";
import { find } from "../dom.js";
import { ownRegistration, serviceWorkers } from "./service.js";
import { addPart, checkSupport, leftOutView, megabytes } from "./parts.js";
import { hostedWorker, post, query, register, waitForInstall } from "./registration.js";
import { RunLock } from "./run-lock.js";
import { UpdateNotice } from "./update-notice.js";
import { showWithdrawnNotice } from "./withdrawn-notice.js";

/** @import { Fault, Part, Saved, ToPage } from "../sw/scope.js" */
/** @import { Page } from "../course.js" */

/**
 * Why the course could not be saved.
 * @typedef {Fault | { code: "insecure" | "no-worker" | "off" }
 *   | { code: "refused", message: string }
 *   | { code: "no-room", room: string, needed: string }} SaveError
 */

/** Progress is announced by screen readers, so it is updated only this often. */
const PROGRESS_INTERVAL_MS = 1000;
/** How long to wait for a failed worker's error message. */
const FAULT_TIMEOUT_MS = 2000;

/**
 * "part" means that there is a worker, but some of its files are missing.
 * @typedef {"none" | "saving" | "part" | "saved" | "removing"} State
 */

/** The button that saves the course, and its status line. */
export class Saver {
  /**
   * @param {{ footer: HTMLElement, container: HTMLElement, channel: BroadcastChannel }} place
   *   what it takes over from save-button.js
   * @param {Page} page
   */
  constructor({ footer, container, channel }, { t, root: { href: scope } }) {
    const { lang, dataset: { offlineMb } } = document.documentElement;
    /** @private @type {Part} */
    this.language = lang === "th" ? "th" : "en";
    /** @private @type {Saved | null} */
    this.saved = null;
    /** @private */
    this.t = t;
    /** @private the URL of the site's root */
    this.scope = scope;
    /** @private */
    this.needed = 1e6 * Number(offlineMb);
    /** @private @type {State} */
    this.state = "none";
    /** @private Stop was pressed; it is sent again, in case the worker had not started yet */
    this.isStopping = false;
    /** @private the latest progress, shown when the timer fires */
    this.progressText = "";
    /** @private @type {number | undefined} */
    this.timer = undefined;
    /** @private @type {(cause: SaveError) => void} */
    this.onFault = () => {};

    /** @private */
    this.text = { status: "", alert: "" };
    /** @private whether the menu of a saved course is open */
    this.isOpen = false;
    /** @private */
    this.footer = footer;
    /** @private */
    this.render = () => render(container, this.view());
    this.render();
    /** @private */
    this.notice = new UpdateNotice(footer, t, new RunLock(scope));
    /** @private */
    this.channel = channel;
    this.channel.addEventListener("message", () => this.refresh());
    this.listen();
    /** @private */
    this.ready = this.refresh();
    void this.ready.then(() => this.checkForUpdate());
  }

  /** Performs the action on the button's label. */
  async press() {
    const pressedIn = this.state;
    await this.ready;
    // If the state changed meanwhile, a press on "Save" must not remove the course or stop.
    if (pressedIn !== this.state && this.state !== "part") return;
    switch (this.state) {
      case "none":
        void this.save(this.language);
        break;
      case "part":
        void this.save();
        break;
      case "saving":
        void this.stop();
        break;
      case "saved":
        this.isOpen = !this.isOpen;
        this.render();
    }
    this.footer.scrollIntoView({ block: "nearest" });
  }

  /** @private */
  view() {
    const { t, state, text } = this;
    const hasMenu = state === "saved";
    const title = state === "none" && `${megabytes(this.needed)} MB`;
    return [
      button(t(`save.button.${state}`), () => this.press(),
        { "id": "save-course", title, "aria-expanded": hasMenu ? this.isOpen : null }),
      h("div", { hidden: hasMenu && !this.isOpen },
        h("div", { class: hasMenu && "card" },
          h("p", { role: "status" }, text.status), hasMenu && this.menuView())),
      h("p", { class: "alert", role: "alert", hidden: !text.alert }, text.alert),
    ];
  }

  /** @private */
  menuView() {
    const keepFocus = () => find(this.footer, "#save-course").focus(); // the pressed button goes
    const remove = () => {
      keepFocus();
      void this.remove();
    };
    return [
      leftOutView(this.t, this.saved?.leftOut ?? [], (part, bytes) => {
        keepFocus();
        void this.save(part, bytes);
      }),
      h("p", null, button(this.t("save.remove"), remove, { isSingle: true })),
    ];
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
          this.notice.onTakeover();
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
    workers.addEventListener("controllerchange", () => this.refresh());
  }

  /**
   * Shows the current state of the saved course.
   * @private
   */
  async refresh() {
    if (this.state === "saving" || this.state === "removing") return;
    const registration = await ownRegistration(this.scope);
    if (!registration) {
      this.notice.clear();
      this.show("none", "");
      return;
    }
    if (registration.installing && !registration.active) {
      void this.save(); // join a save that another tab or an earlier page started
      return;
    }
    if (registration.active) await this.showSaved(await query(registration.active, "state"));
    this.notice.watch(registration);
  }

  /**
   * Checks what the host has now, and has the worker delete the builds that no tab uses.
   * @private
   */
  async checkForUpdate() {
    const registration = await ownRegistration(this.scope);
    if (!registration) return;
    post(registration.active, "tidy");
    // This request must come first. sw-off.js takes over as soon as the update has fetched it, but
    // Chromium keeps it waiting if a request reaches the old worker at that moment.
    const hosted = await hostedWorker(this.scope);
    await registration.update().catch(() => {}); // on failure, the saved course stays
    if (hosted !== "gone") return;
    this.notice.clear(); // a worker that waits is another site's, and no new version
    showWithdrawnNotice(this.t, () => this.remove());
  }

  /**
   * Saves the parts that the reader wants.
   * @private
   * @param {Part} [part] to add to them
   * @param {number} [needed] bytes that are to be saved
   */
  async save(part, needed = this.needed) {
    const { state: before, saved } = this;
    const total = megabytes(needed + (before === "saved" && saved ? saved.bytes : 0));
    this.isOpen = true; // so that the reader sees the outcome
    this.alert("");
    this.show("saving", this.t("save.progress", { loaded: "0.0", total }));
    let undo = async () => {};
    try {
      await checkSupport(needed);
      if (part) undo = await addPart(this.scope, part);
      navigator.storage?.persist?.().catch(() => {}); // some browsers ask their reader first
      const state = await this.download();
      if (!state) throw /** @type {SaveError} */ ({ code: "off" });
      await this.showSaved(state);
      const registration = await ownRegistration(this.scope);
      if (registration) this.notice.watch(registration);
      this.channel.postMessage("saved");
    } catch (error) {
      const cause = /** @type {SaveError} */ (error);
      const isStopped = cause.code === "stopped";
      if (before === "none") {
        await this.rollBack();
        this.show("none", isStopped ? this.t("save.stopped") : "");
      } else {
        await undo();
        await this.showSaved(saved);
      }
      if (!isStopped) this.fail(before === "none" ? "failed" : "partly-failed", cause);
    }
  }

  /**
   * Removes what a failed save left behind, unless a complete course is saved.
   * @private
   */
  async rollBack() {
    const registration = await ownRegistration(this.scope).catch(() => null);
    const active = registration?.active;
    if (active && (await query(active, "state"))?.isWhole) return;
    await registration?.unregister();
    await this.deleteCaches().catch(() => {});
  }

  /**
   * Saves every wanted file, and returns the worker's state.
   *
   * Errors: a SaveError.
   * @private
   * @returns {Promise<Saved | null>} null if the host has turned saving off
   */
  async download() {
    /** @type {Promise<SaveError>} */
    const reported = new Promise((resolve) => {
      this.onFault = resolve;
    });
    const fault = async () => {
      const cause = await Promise.race([reported,
        new Promise((resolve) => setTimeout(() => resolve(null), FAULT_TIMEOUT_MS))]);
      if (!cause && await hostedWorker(this.scope) === "off") return { code: "off" };
      return cause ?? { code: "other", message: "the service worker gave no reason" };
    };
    const existing = await ownRegistration(this.scope);
    const registration = existing?.installing ? existing : await register(this.scope);
    const { installing } = registration;
    const outcome = installing && await waitForInstall(registration, installing);
    if (outcome === "gone") return null;
    if (outcome === "failed") throw await fault();
    const active = registration.active ?? registration.waiting;
    let state = active && await query(active, "state");
    if (active && state && !state.isWhole) {
      state = await takeNewerBuild(registration) ?? await query(active, "fill");
      if (!state?.isWhole) throw await fault();
    }
    return state;
  }

  /** @private */
  async stop() {
    this.isStopping = true;
    const registration = await ownRegistration(this.scope);
    post(registration?.installing ?? registration?.active ?? null, "stop");
  }

  /** @private */
  async remove() {
    this.show("removing", "");
    await this.stop(); // unregister() would wait for an update that is downloading
    await (await ownRegistration(this.scope))?.unregister();
    await this.deleteCaches().catch(() => {});
    this.notice.clear();
    this.alert("");
    this.show("none", this.t("save.removed"));
    this.channel.postMessage("removed");
  }

  /**
   * Deletes the caches of this copy of the site.
   * @private
   */
  async deleteCaches() {
    if (typeof caches !== "object") return;
    for (const name of await cachesOf({ scope: this.scope })) await caches.delete(name);
  }

  /**
   * @private
   * @param {Saved | null} saved
   */
  async showSaved(saved) {
    this.saved = saved;
    if (!saved) return this.show("none", "");
    if (!saved.isWhole) return this.show("part", this.t("save.part"));
    const isPersistent = await navigator.storage?.persisted?.().catch(() => false) ?? false;
    this.show("saved", this.t(isPersistent ? "save.done" : "save.done-evictable", saved));
  }

  /**
   * @private
   * @param {number} loaded
   * @param {number} total
   */
  progress(loaded, total) {
    this.progressText = this.t("save.progress",
      { loaded: megabytes(loaded), total: megabytes(total) });
    this.timer ??= window.setTimeout(() => {
      this.timer = undefined;
      if (this.state === "saving") this.text.status = this.progressText;
      this.render();
    }, PROGRESS_INTERVAL_MS);
  }

  /**
   * @private
   * @param {State} state
   * @param {string} status
   */
  show(state, status) {
    this.state = state;
    this.isStopping = false;
    this.text.status = status;
    this.render();
  }

  /**
   * @private
   * @param {string} text "" hides the alert
   */
  alert(text) {
    this.text.alert = text;
    this.render();
  }

  /**
   * @private
   * @param {"failed" | "partly-failed" | "update-failed"} key
   * @param {SaveError} cause
   */
  fail(key, cause) {
    const reason = this.t(`save.error.${cause.code}`, cause);
    this.alert(this.t(`save.${key}`, { reason }));
  }
}

/**
 * Replaces an incomplete course with the host's newer build, since its own files are gone.
 * @param {ServiceWorkerRegistration} registration
 * @returns {Promise<Saved | null>} null if there is no newer build, or it could not be saved
 */
async function takeNewerBuild(registration) {
  await registration.update().catch(() => {});
  const { installing } = registration;
  if (installing && await waitForInstall(registration, installing) === "failed") return null;
  const newer = registration.waiting;
  if (!newer) return null;
  const state = await query(newer, "fill"); // it may have installed before a part was added
  if (!state?.isWhole) return null;
  post(newer, "take");
  return state;
}
