// The elements <klog-demo> and <klog-playground>. Their attributes are their state: a getter reads
// one and never throws, and a wrong value is reported when the element runs.

import { attributeOf, isOn } from "../ui/attributes.js";
import { refetch, reloading } from "../ui/reload.js";
import { isIncident } from "../ui/slots.js";
import { headingBefore, incidentName } from "./accessible-name.js";
import { Component } from "./component.js";
import { restoreScenario } from "./host-page.js";
import { setup } from "./session.js";

/** @import { Kind } from "./component.js" */
/** @typedef {(text: string | null, host: HTMLElement) => unknown} Parser */

/** A run takes hundredths of a second; one that takes this long will never end. */
const TIMEOUT_MS = 30_000;

/** @type {Parser} */
const text = (value) => value;
/** @type {Parser} */
const boolean = (value) => value !== null && value !== "false";
/** @type {(...names: string[]) => Parser} the first name is the default */
const oneOf = (...names) => (value) =>
  names.find((name) => name === value?.toLowerCase()) ?? names[0];
/** @type {(suffix: string, fallback: () => string | null) => Parser} */
const url = (suffix, fallback) => (value, { baseURI }) => {
  try {
    const { href } = new URL(`${value}${value?.endsWith(suffix) ? "" : suffix}`, baseURI);
    if (value && /^(https?|file):/.test(href)) return href;
  } catch { /* not a URL */ }
  return fallback();
};

/** @type {Record<string, Parser>} */
const COMMON = {
  loading: (value, host) =>
    oneOf("click", "lazy", "eager")(value ?? (Reflect.get(host, "present") ? "eager" : null), host),
  present: boolean,
  timeout: (value) => /^\d+$/.test(value ?? "") ? Number(value) : TIMEOUT_MS,
  theme: oneOf("auto", "light", "dark"),
  base: url("/", () => setup.home),
  workerUrl: url("", () => null),
  poster: text,
};
/** @type {Record<string, Parser>} */
const FLAGS = {
  acks: text, batches: text, truncateTail: isOn, pid: text, seq: text, resend: isOn, nowMs: text,
};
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
      for (const [name, value] of Object.entries(this)) { // set before the class was defined
        Reflect.deleteProperty(this, name);
        // A router's `node.src = node.src` assigns undefined, and must not remove the attribute.
        if (value !== undefined) Reflect.set(this, name, value);
      }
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

/**
 * @param {object} prototype
 * @param {Record<string, Parser>} parsers
 */
function reflect(prototype, parsers) {
  for (const [name, parse] of Object.entries(parsers)) {
    const attribute = attributeOf(name);
    // React sets a property if the element has one, and otherwise drops an attribute that is
    // {false}. So "truncate-tail" is a property too.
    for (const property of new Set([name, attribute])) {
      Object.defineProperty(prototype, property, {
        configurable: true,
        enumerable: property === name,
        get() {
          return parse(this.getAttribute(attribute), this);
        },
        set(value) {
          if (value === null || value === undefined) this.removeAttribute(attribute);
          else this.setAttribute(attribute, `${value}`);
        },
      });
    }
  }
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
  demo: oneOf("produce", "dedup", "recovery"), section: text, icons: text, ...FLAGS,
  preview: (value) => value !== null && isOn(value),
});

export const KlogPlaygroundElement = elementClass({
  createView: (views, context, call) =>
    isIncident(context.host) ? views.incident(context, call) : views.playground(context, call),
  label: (host) => isIncident(host) ? incidentName(host) : headingBefore(host) || "Playground",
  identity: (host) => [host.textContent, SOURCE.map((name) => host[name]),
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
 * Defines both elements.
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
  if (!setup.loadViews) reloading.prepare = () => refetch(location);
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
