// A button's label is a built key, so messages.test.js cannot tell that one is missing.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { FIELDS, commands } from "../../ui/playground/commands.js";
import { buildModel } from "../../ui/playground/model.js";
import { SETTINGS } from "../../ui/playground/script.js";

test("every button, switch and field of the playground has a label", () => {
  const file = new URL("../../content/en/messages/controls.json", import.meta.url);
  const messages = JSON.parse(readFileSync(file, "utf8"));
  const names = [...Object.keys(commands("", buildModel([]), FIELDS)), ...Object.keys(SETTINGS),
    ...Object.keys(FIELDS).filter((name) => name !== "acks").map((name) => `field.${name}`)];
  assert.deepEqual(names.filter((name) => !messages[`play.${name}`]), []);
});
