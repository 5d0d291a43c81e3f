// The element <klog-quote>, which checks the code block before it against the engine's output.

import { attributeOf } from "../../ui/base/attributes.js";
import { SHARED_PARSERS, reflect, text, upgradeProperties } from "./properties.js";
import { QuoteComponent, componentOf } from "./quote-component.js";

// Server-side rendering imports this module without a DOM.
export class KlogQuoteElement extends (globalThis.HTMLElement ?? Object) {
  static observedAttributes =
    ["run", "setup", "lang", ...Object.keys(SHARED_PARSERS).map(attributeOf)];

  constructor() {
    super();
    QuoteComponent.attach(/** @type {any} */ (this));
    upgradeProperties(this);
  }

  connectedCallback() {
    componentOf(this).reset();
    componentOf(this).connect();
  }

  /** A move reconnects it at once. */
  disconnectedCallback() {
    queueMicrotask(() => this.isConnected || componentOf(this).disconnect());
  }

  /** @type {(name: string, old: string | null, value: string | null) => void} */
  attributeChangedCallback(name, old, value) {
    const component = componentOf(this);
    if (old === value || !component.session || !this.isConnected) return;
    if (name === "run" || name === "setup") component.reset();
    component.connect();
  }

  stop() {
    componentOf(this).stop();
  }

  reset() {
    componentOf(this).reset();
  }

  get result() {
    return componentOf(this).result;
  }

  get state() {
    return componentOf(this).controller.state;
  }
}

reflect(KlogQuoteElement.prototype, {
  ...SHARED_PARSERS,
  setup: text,
  // Reading `run` gives the method that all elements have. Writing it sets the attribute, because
  // React and Vue pass run="…" to a property of that name.
  run: (_, host) => () => componentOf(host).run(),
});

/** Defines <klog-quote>, unless the name is taken. */
export function defineQuote() {
  if (globalThis.customElements && !customElements.get("klog-quote")) {
    customElements.define("klog-quote", KlogQuoteElement);
  }
}
