// The incident that the manual shows to authors.

import { readFileSync } from "node:fs";

const manual = readFileSync(new URL("../../docs/exercises.md", import.meta.url), "utf8");

export const EXAMPLE = /^## Incidents\n[^]*?```html\n([^]*?)```/m.exec(manual)[1];
