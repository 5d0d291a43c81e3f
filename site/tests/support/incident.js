// The incident that the manual shows to authors, and the button that tests a fix.

import { readFileSync } from "node:fs";

import { text } from "./messages.js";

const manual = readFileSync(new URL("../../docs/exercises.md", import.meta.url), "utf8");

export const EXAMPLE = /^## Incidents\n[^]*?```html\n([^]*?)```/m.exec(manual)[1];

/** @param {import("@playwright/test").Locator} element */
export const testButtonOf = (element) =>
  element.getByRole("button", { name: text("en", "incident.test"), exact: true });
