// What holds for the picture of every step and every slider in the course.

import assert from "node:assert/strict";

import { estimateWidth } from "../../cli/render/render-font.js";
import { useEstimate } from "../../ui/stage/text.js";
import { guides, sliderShots, stepShots } from "../support/lesson-pictures.js";
import { readScene } from "../support/scene.js";
import { ciTest, sample } from "../support/tier.js";

/** Some system fonts are this much wider than the one that estimateWidth knows. */
const WIDE_FONT = 1.1;

/** Returns the outlines of a picture, without its words. */
function shapesOf({ tag, props, children }) {
  if (!tag || tag === "text") return [];
  const { x, y, width, height, d, points, fill } = props;
  return [[x, y, width, height, d, points, fill].join(), ...children.flatMap(shapesOf)];
}

ciTest("each value of a slider has its own shapes, and all have the same height", async () => {
  const sliders = guides.filter(({ lang, plan }) => lang === "en" && plan.slider);
  assert.ok(sliders.length > 10);
  const faults = [];
  for (const guide of sliders) {
    const shots = await sliderShots(guide);
    for (const width of [390, 762]) {
      const pictures = shots.map(({ draw }) => draw(width).children[0]);
      const shapes = pictures.map((picture) => shapesOf(picture).join());
      shots.forEach(({ value }, i) => {
        const first = shapes.indexOf(shapes[i]);
        const where = `${guide.name} at ${width} px: ${value}`;
        if (first < i) faults.push(`${where} looks like ${shots[first].value}`);
        if (pictures[i].props.height !== pictures[0].props.height) faults.push(`${where} jumps`);
      });
    }
  }
  assert.deepEqual(faults, []);
});

/** Returns the labels with an ellipsis, apart from the names that the script has chosen. */
function cutLabels({ recording, events, draw }, width) {
  const { actors, records, partitions } = recording.stateAt(Infinity);
  const names = [...actors.values(), ...records.values()]
    .filter(({ role, marker }) => role !== "coordinator" && !marker)
    .flatMap(({ name }) => name.split("=")).concat([...partitions.keys()]);
  const isName = (label) => names.some((name) => name.startsWith(label.split(/[,…]/)[0]));
  // Traffic only changes numbers.
  return events.filter(({ kind }) => kind !== "traffic")
    .flatMap(({ index }) => readScene(draw(width, index + 1)).texts).map(({ name }) => name)
    .filter((label) => label.includes("…") && !isName(label));
}

ciTest("on a phone, no label cuts our own words, in either language", async () => {
  useEstimate((text, weight) => estimateWidth(text, weight) * WIDE_FONT);
  const faults = new Set();
  for (const guide of sample(guides)) {
    for (const shot of [...await stepShots(guide), ...await sliderShots(guide)]) {
      for (const width of [320, 390]) {
        for (const label of cutLabels(shot, width)) faults.add(`${guide.name} ${width}: ${label}`);
      }
    }
  }
  assert.deepEqual([...faults], []);
});
