// A button's label is a built key, so messages.test.js cannot tell that one is missing.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { BUTTONS, FIELDS, SWITCHES } from "../../ui/playground/action-tables.js";

test("every button, switch and field of the playground has a label", () => {
  const file = new URL("../../content/en/messages/controls.json", import.meta.url);
  const messages = JSON.parse(readFileSync(file, "utf8"));
  const names = [...Object.keys(BUTTONS), ...SWITCHES,
    ...Object.keys(FIELDS).filter((name) => name !== "acks").map((name) => `field.${name}`)];
  assert.deepEqual(names.filter((name) => !messages[`play.${name}`]), []);
});
