// The message catalogues, so that tests name a message and need not repeat its wording.

import { readFileSync } from "node:fs";

import { translator } from "../../ui/i18n.js";

globalThis.__KLOG_MESSAGES__ = Object.fromEntries(["th", "en"].map((lang) => [lang,
  JSON.parse(readFileSync(new URL(`../../content/${lang}/messages.json`, import.meta.url)))]));

/** Returns a message with its placeholders filled. Throws for an unknown key. */
export function text(lang, key, values) {
  if (!(key in __KLOG_MESSAGES__[lang])) throw new Error(`no message ${key}`);
  return translator(lang)(key, values);
}

/** Returns a pattern for a message, in which the placeholders without a value match anything. */
export function pattern(lang, key, values = {}) {
  const any = new Proxy(values, { get: (given, name) => given[name] ?? "\0" });
  return new RegExp(text(lang, key, any).replace(/[.*+?^${}()|[\]\\]/g, "\\$&")
    .replaceAll("\0", ".*"));
}
