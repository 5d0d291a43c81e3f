// The message catalogues, so that tests name a message and need not repeat its wording.

import { readFileSync, readdirSync } from "node:fs";

import { translator } from "../../ui/base/i18n.js";

export function catalogue(lang) {
  const folder = new URL(`../../content/${lang}/messages/`, import.meta.url);
  return Object.assign({}, ...readdirSync(folder)
    .map((name) => JSON.parse(readFileSync(new URL(name, folder)))));
}

globalThis.__KLOG_MESSAGES__ = { th: catalogue("th"), en: catalogue("en") };

/** Returns a message with its placeholders filled. Throws for an unknown key. */
export function text(lang, key, values) {
  if (!(key in __KLOG_MESSAGES__[lang])) throw new Error(`no message ${key}`);
  return translator(lang)(key, values);
}

/** Returns a pattern for a message, in which the placeholders without a value match anything. */
export function pattern(lang, key, values = {}) {
  const any = new Proxy(values, { get: (given, name) => given[name] ?? "\0" });
  return new RegExp(text(lang, key, any).split("\0").map(RegExp.escape).join(".*"));
}
