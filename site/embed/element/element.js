// The elements <klog-demo> and <klog-playground>. Their attributes are their state: a getter reads
// one and never throws, and a wrong value is reported when the element runs.

import { DEFAULT_DEMO, findDemo } from "../../runtime/demos.js";
import { attributeOf, isOn } from "../../ui/base/attributes.js";
import { refetch, reloading } from "../../ui/base/reload.js";
import { isIncident } from "../../ui/base/slots.js";
import { textOf } from "../../ui/source/lesson.js";
import { markupOf } from "../../ui/source/markup.js";
import { withoutThemeButtons } from "../../ui/source/theme-buttons.js";
import { headingBefore, incidentName } from "./accessible-name.js";
import { Component } from "./component.js";
import { restoreScenario } from "./host-page.js";
import { SHARED_PARSERS, boolean, oneOf, reflect, text, upgradeProperties } from "./properties.js";
import { setup } from "../load/session.js";

/** @import { Kind } from "./component.js" */
/** @import { Parser } from "./properties.js" */

/** @type {Record<string, Parser>} */
const COMMON = {
  ...SHARED_PARSERS,
  loading: (value, host) =>
    SHARED_PARSERS.loading(value ?? (Reflect.get(host, "present") ? "eager" : null), host),
  present: boolean,
  poster: text,
};
/** @type {Record<string, Parser>} the flags of all demos */
const FLAGS = Object.fromEntries(__KLOG_DEMOS__.flatMap(({ flags }) => flags)
  .map(({ json, isBool }) => [json, isBool ? isOn : text]));
const FLAG_ATTRIBUTES = Object.keys(FLAGS).map(attributeOf);
const SOURCE = ["script", "src", "preset", "controls", "views", "goal", "expected", "icons",
  "setup", "solution", "commands"];
/** A playground starts again when one of these changes on a child. */
const PART_ATTRIBUTES = ["data-run", "data-set", "data-at", "data-clock", "data-charts",
  "data-max-changes"];

/** @type {WeakMap<object, Component>} */
const components = new WeakMap();
const componentOf = (/** @type {object} */ host) => /** @type {Component} */ (components.get(host));

/**
 * Returns an element class with a property for each attribute.
 * @param {Kind} kind
 * @param {Record<string, Parser>} own
 */
function elementClass(kind, own) {
  const parsers = { ...COMMON, ...own };
  // Server-side rendering imports this module without a DOM.
  class KlogElement extends (globalThis.HTMLElement ?? Object) {
    static observedAttributes = ["lang", ...Object.keys(parsers).map(attributeOf)];

    constructor() {
      super();
      const component = new Component(/** @type {any} */ (this), kind);
      components.set(this, component);
      // The parser, or a framework, may add the content after the element is connected.
      new MutationObserver((changes) => {
        changes.forEach(restoreScenario);
        if (this.isConnected) component.connect();
      }).observe(this,
        { childList: true, characterData: true, subtree: true, attributeFilter: PART_ATTRIBUTES });
      upgradeProperties(this);
    }

    connectedCallback() {
      componentOf(this).connect();
    }

    /** A move reconnects it at once. */
    disconnectedCallback() {
      queueMicrotask(() => this.isConnected || componentOf(this).disconnect());
    }

    connectedMoveCallback() {}

    /** @type {(name: string, old: string | null, value: string | null) => void} */
    attributeChangedCallback(name, old, value) {
      const component = componentOf(this);
      if (old === value || !component.session) return;
      if (FLAG_ATTRIBUTES.includes(name)) {
        component.view?.reset();
        component.invalidate();
      } else if (this.isConnected) component.connect();
    }

    run() {
      return componentOf(this).run();
    }

    stop() {
      componentOf(this).stop();
    }

    reset() {
      componentOf(this).reset();
    }

    next() {
      return componentOf(this).moves.next();
    }

    back() {
      return componentOf(this).moves.back();
    }

    /** @param {number} step */
    seek(step) {
      componentOf(this).moves.seek(step);
    }

    get result() {
      return componentOf(this).result;
    }

    get state() {
      return componentOf(this).controller.state;
    }
  }
  reflect(KlogElement.prototype, parsers);
  return KlogElement;
}

export const KlogDemoElement = elementClass({
  isDemo: true,
  createView: (views, context, call) => views.demo(context, call),
  label: (host) => [`Demo ${host.demo}`, headingBefore(host)].filter(Boolean).join(": "),
  identity: (host) => [host.demo, host.section, host.icons],
  input: (host) => ({ demo: host.demo, options: Object.fromEntries(Object.keys(FLAGS)
    .map((name) => [name, host.getAttribute(attributeOf(name))])
    .filter(([, value]) => value !== null)) }),
  showsView: (host) => host.preview || host.present,
}, {
  demo: (value) => findDemo(value ?? "")?.name ?? DEFAULT_DEMO, // a run refuses an unknown name
  section: text, icons: text, ...FLAGS,
  preview: (value) => value !== null && isOn(value),
});

export const KlogPlaygroundElement = elementClass({
  createView: (views, context, call) =>
    isIncident(context.host) ? views.incident(context, call) : views.playground(context, call),
  label: (host) => isIncident(host) ? incidentName(host) : headingBefore(host) || "Playground",
  identity: (host) => [textOf(withoutThemeButtons(markupOf(host))),
    SOURCE.map((name) => host[name]),
    PART_ATTRIBUTES.map((name) =>
      [...host.querySelectorAll(`[${name}]`)].map((part) => part.getAttribute(name)))],
  input: (host) => ({ script: host.script ?? "" }),
  showsView: () => true,
  needsCluster(host) {
    if (isIncident(host)) return true;
    if (host.views !== null) return /\b(cluster|evidence)\b/i.test(host.views);
    return setup.files.clusterPresets?.includes(host.preset) ?? false;
  },
}, {
  ...Object.fromEntries(SOURCE.map((name) => [name, text])),
  layout: oneOf("default", "lesson"),
  timeline: boolean,
});

/**
 * Defines <klog-demo>, under another name if one is given, unless the name is taken.
 * @param {string} [tag]
 * @param {CustomElementRegistry} [registry]
 */
export function define(tag = "klog-demo", registry = globalThis.customElements) {
  if (!registry || registry.get(tag)) return;
  // A class can have only one name in a registry.
  registry.define(tag, tag === "klog-demo" ? KlogDemoElement : class extends KlogDemoElement {});
}

/**
 * Defines <klog-demo> and <klog-playground>.
 * @param {string} location the URL of the entry script, or of the folder with the files
 * @param {Partial<typeof setup>} [options]
 */
export function start(location, options) {
  try {
    setup.home = new URL(".", location).href;
  } catch { // a blob: or data: script has no folder
    setup.home = globalThis.document?.baseURI ?? "";
  }
  Object.assign(setup, options);
  // The entry script has no hash in its name, so a reload alone would take it from the HTTP cache.
  if (!setup.loadViews) {
    Object.assign(reloading, { entryScript: location, prepare: () => refetch(location) });
  }
  define();
  if (globalThis.customElements && !customElements.get("klog-playground")) {
    customElements.define("klog-playground", KlogPlaygroundElement);
  }
}

/** Returns the URL and the CSP nonce of the classic script that is running. */
export function currentScript() {
  const script = document.currentScript;
  const { src = "", nonce = "" } = script instanceof HTMLScriptElement ? script : {};
  return { url: src || document.baseURI, nonce };
}
