// The incident that the manual shows to authors.

import { readFileSync } from "node:fs";

const manual = readFileSync(new URL("../../docs/incidents.md", import.meta.url), "utf8");

export const EXAMPLE = /```html\n([^]*?)```/.exec(manual)[1];
