// An element without an id saves its reader's work under a checksum of its preset's script, goal,
// controls and views. presets.json has those of each release. See scripts/check/compat/README.md.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";

import { formerScript } from "../../ui/saved/migrations.js";
import { newItems, record, recorded } from "../support/releases.js";

/** These goals were too weak. site/docs/compatibility.md says that their work starts afresh. */
const STARTS_AFRESH = ["v2: goal of exercise-produce", "v2: goal of exercise-recovery",
  "v2: goal of exercise-replication"];

test("the work on a released preset is still saved under the same key", () => {
  const folder = new URL("../../content/presets/", import.meta.url);
  const read = (url) => JSON.parse(readFileSync(url, "utf8"));
  const now = Object.assign({}, ...readdirSync(folder).map((file) => read(new URL(file, folder))));
  const bundled = (name) => {
    const { setup, script, goal, controls, views } = now[name];
    return { script: setup ? [...setup, ...script ?? []] : script, goal, controls, views };
  };
  const isKept = (field, value, released) => isDeepStrictEqual(value, released) ||
    field === "script" && formerScript(`${value.join("\n")}\n`) === `${released.join("\n")}\n`;
  const rowOf = ([name, preset]) => `  "${name}": ${JSON.stringify(preset)}`;
  const allRows = Object.keys(now).map((name) => rowOf([name, bundled(name)]));
  const rows = newItems("presets.json", allRows,
    (text) => Object.entries(JSON.parse(text)).map(rowOf));
  if (rows.length > 0) record("presets.json", `{\n${rows.join(",\n")}\n}\n`);
  const changed = recorded("presets.json").flatMap(({ release, text }) =>
    Object.entries(JSON.parse(text)).flatMap(([name, preset]) => Object.entries(bundled(name))
      .filter(([field, value]) => !isKept(field, value, preset[field]))
      .map(([field]) => `${release}: ${field} of ${name}`)));
  assert.deepEqual(changed.sort(), STARTS_AFRESH,
    "work saved under the old key needs a migration, which a test must show");
});
