// What the site has to add to each row of the engine's table of controls. A label's key is built
// from the control's name, so messages.test.js cannot tell that one is missing.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import {
  controlNames, controlOf, initialFields, isSwitch,
} from "../../ui/base/control-table.js";
import { glyph } from "../../ui/stage/shapes.js";
import "../support/controls.js";

const read = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), "utf8"));
const buttons = controlNames().filter((name) => controlOf(name).kind === "button");

test("every button, switch and field of the playground has a label", () => {
  const fields = Object.keys(initialFields()).filter((name) => name !== "acks");
  const names = [...buttons, ...controlNames().filter(isSwitch),
    ...fields.map((name) => `field.${name}`)];
  for (const lang of ["en", "th"]) {
    const file = `content/${lang}/messages/controls.json`;
    const messages = read(file);
    for (const name of names) assert.ok(messages[`play.${name}`], `add play.${name} to ${file}`);
  }
});

test("every button has an icon that exists", () => {
  for (const name of buttons) {
    assert.ok(glyph(controlOf(name).icon, 0, 0, 18, "ink").props.d,
      `give ${name} an icon from ui/stage/shapes.js, in its row in engine/internal/play/control`);
  }
});

test("the manual describes every control, in the order of the table", () => {
  const described = read("embed/playground.json").controls;
  for (const [i, name] of controlNames().entries()) {
    assert.equal(described[i].name, name,
      `describe ${name} in embed/playground.json, before ${described[i].name}`);
  }
});
