// An incident's markup, its stored choices, its requests to the engine, and its picture's layout.

import assert from "node:assert/strict";
import { test } from "node:test";

import { parseElement } from "../../cli/read/html.js";
import { incidentChildrenOf } from "../../embed/iframe/frame-incident.js";
import { h } from "../../ui/base/dom.js";
import { elementCode, frameCode } from "../../ui/embed-this/code.js";
import { Attempt } from "../../ui/incident/attempt.js";
import { pointAt, unplayedGoals } from "../../ui/incident/goals.js";
import {
  checkRequest, hasEdit, incidentMistake, readIncident, replayRequest,
} from "../../ui/incident/markup.js";
import { arrangeForOperator } from "../../ui/incident/picture-layout.js";
import { callReplay } from "../../ui/incident/replay.js";
import { readLesson, textOf } from "../../ui/source/lesson.js";
import { overlap } from "../../ui/stage/geometry.js";
import { EXAMPLE } from "../support/incident.js";
import { pattern, text } from "../support/messages.js";
import { fakeStorage, workIn } from "../support/storage.js";
import "../support/controls.js";

const ALERT = `<p slot="alert" data-at="5s" data-clock="19:30" data-charts="lag"
  data-max-changes="2">Slow.</p>`;
const ABOUT = '<span slot="about">Who <b>must</b> have it.</span>';
const SCRIPT = "<pre>producer till # @till\n# @now</pre>";
const GOAL = '<pre slot="goal">expect acknowledged-count=1 # One.</pre>';
const COST = '<span slot="cost">It <b>waits</b>.</span>';
const ALL = '<span slot="choice" data-set="@till acks=all">all <small>safe</small></span>';
const ACKS = `<p slot="change">${COST}${ABOUT}<b>acks <small>till</small></b>
  <span slot="choice">1</span>${ALL}</p>`;
const RESTART = `<p slot="change"><b>Restart</b><span slot="choice">No</span>
  <span slot="choice" data-run="@now stop A
    @now restart A">A<span slot="cost">Leaders move.</span></span></p>`;
const BODY = ALERT + SCRIPT + GOAL + ACKS + RESTART;

const parse = (html) => parseElement(html, html.indexOf("<klog-playground"));
const elementOf = (body) => parse(`<klog-playground>${body}</klog-playground>`);
const t = (key, values) => text("en", key, values);
const mistakeIn = (element) => incidentMistake(t, element, readLesson(element));

function summaryOf({ at, clockMs, charts, maxChanges, changes }) {
  const rows = changes.flatMap(({ label, choices }) => choices.map((choice) => [
    label.text, label.aside, choice.label.text, choice.label.aside, choice.set, choice.run,
    hasEdit(choice) ? choice.cost.map(textOf).join("") : ""]));
  return { at, clockMs, charts, maxChanges, abouts: changes.map(({ about }) => about), rows };
}

test("it reads labels, asides, edits and costs", () => {
  assert.deepEqual(summaryOf(readIncident(elementOf(BODY))), {
    at: "5s",
    clockMs: 19.5 * 3_600_000,
    charts: ["lag"],
    maxChanges: 2,
    abouts: ["Who must have it.", ""],
    rows: [
      ["acks", "till", "1", "", "", "", ""],
      ["acks", "till", "all", "safe", "@till acks=all", "", "It waits."],
      ["Restart", "", "No", "", "", "", ""],
      ["Restart", "", "A", "", "", "@now stop A\n@now restart A", "Leaders move."],
    ],
  });
});

test("a valid incident, the manual's example and an exercise have no mistake", () => {
  for (const element of [elementOf(BODY), parse(EXAMPLE), elementOf(SCRIPT + GOAL)]) {
    assert.equal(mistakeIn(element), null);
  }
});

for (const [key, from, to] of [
  ["incident.bad.no-alert", ALERT, ""],
  ["incident.bad.second-alert", ALERT, ALERT + ALERT],
  ["incident.bad.unclosed", "No</span>", "No"],
  ["incident.bad.foreign-slot", GOAL, `${GOAL}<p slot="task">Fix it.</p>`],
  ["incident.bad.stray", GOAL, GOAL + COST],
  ["incident.bad.no-time", 'data-at="5s"', ""],
  ["incident.bad.clock", "19:30", "24:00"],
  ["run.unknown", '"lag"', '"lags"'],
  ["incident.bad.no-script", SCRIPT, ""],
  ["incident.bad.no-goal", GOAL, ""],
  ["incident.bad.no-change", ACKS + RESTART, ""],
  ["incident.bad.no-label", "<b>Restart</b>", ""],
  ["incident.bad.no-edit", ALL, ""],
  ["incident.bad.current", '<span slot="choice">1</span>', ""],
  ["incident.bad.empty-choice", ">No<", "><"],
  ["incident.bad.no-cost", COST, ""],
  ["incident.bad.same-edit", ALL, ALL + ALL],
]) {
  test(`bad markup is reported as ${key}`, () => {
    assert.match(mistakeIn(elementOf(BODY.replace(from, to))).message, pattern("en", key));
  });
}

test("a limit is a whole number from 1, and without one there is none", () => {
  for (const value of ["0", "-1", "1.5", "two", ""]) {
    const { message } = mistakeIn(elementOf(BODY.replace('changes="2"', `changes="${value}"`)));
    assert.equal(message, t("incident.bad.max-changes", { value }));
  }
  const unlimited = elementOf(BODY.replace('data-max-changes="2"', ""));
  assert.deepEqual([mistakeIn(unlimited), readIncident(unlimited).maxChanges], [null, Infinity]);
});

test("a replay has the chosen edits, and a check has every choice", () => {
  const incident = readIncident(elementOf(BODY));
  const chosen = incident.changes.map(({ choices }) => choices[1]);
  const { set, run, alert } = replayRequest(incident, "", chosen, "en");
  assert.deepEqual([set, run, alert], ["@till acks=all", "@now stop A\n@now restart A", "5s"]);
  const check = checkRequest(incident, "");
  assert.deepEqual([check["set.0.0"], check["set.0.1"], check["run.1.1"]], ["", set, run]);
});

test("the embed code and the iframe describe the same incident", () => {
  const element = elementOf(BODY);
  const incident = readIncident(element);
  const embed = { ...readLesson(element), attributes: {}, incident };
  const copy = parse(elementCode("klog-playground", embed, { script: "klog-demo.js" }));
  assert.deepEqual(summaryOf(readIncident(copy)), summaryOf(incident));
  assert.equal(readLesson(copy).script, embed.script);

  const { src } = parseElement(frameCode(embed, ""), 0).props;
  const framed = h("klog-playground", null, incidentChildrenOf(new URLSearchParams(src.slice(1))));
  assert.deepEqual(summaryOf(readIncident(framed)), summaryOf(incident));
});

let storage;

function useStorage(stored) {
  storage = fakeStorage(stored && { "kaen-log playground /page id incident 811c9dc5": stored });
}

/** Opens the incident in a new tab. */
const attemptAt = (changes) =>
  new Attempt(workIn(storage), readIncident(elementOf(ALERT + changes)));
const labelsOf = (choices) => choices.map(({ label }) => label.text);

test("stored choices follow their edits, and a fix with an edited choice is forgotten", () => {
  useStorage();
  const attempt = attemptAt(ACKS + RESTART);
  for (const change of attempt.changes) attempt.choose(change, change.choices[1]);
  attempt.keepVerdict(attempt.chosen, true);

  const reordered = attemptAt(RESTART + ACKS.replace(">all ", ">-1 "));
  assert.deepEqual(labelsOf(reordered.fixes[0]), ["A", "-1"]);
  const edited = attemptAt(ACKS.replace("acks=all", "acks=0") + RESTART);
  assert.deepEqual([labelsOf(edited.chosen), edited.fixes], [["A"], []]);
});

test("of two choices that exclude each other, the later one stays", () => {
  useStorage();
  const attempt = attemptAt(ACKS + RESTART + ACKS.replace('acks=all">all', '!acks">unset'));
  const choose = (index) => {
    attempt.choose(attempt.changes[index], attempt.changes[index].choices[1]);
    return [labelsOf(attempt.chosen), labelsOf(attempt.displaced)];
  };
  choose(0);
  assert.deepEqual(choose(1), [["all", "A"], []]);
  assert.deepEqual(choose(2), [["A", "unset"], ["all"]]);
  assert.deepEqual(choose(0), [["all", "A"], ["unset"]]);
});

test("a second tab adds to the first one's work, and erases none of it", () => {
  useStorage();
  const tabs = [attemptAt(ACKS + RESTART), attemptAt(ACKS + RESTART)];
  for (const [i, tab] of tabs.entries()) {
    tab.keepHintsShown(2 - i);
    tab.choose(tab.changes[i], tab.changes[i].choices[1]);
    tab.countReplay();
    tab.keepVerdict(tab.chosen, true);
  }
  const { fixes, replays, hintsShown } = attemptAt(ACKS + RESTART);
  assert.deepEqual([fixes.map(labelsOf), replays, hintsShown], [[["A"], ["all"]], 2, 2]);
  tabs[1].keepVerdict(tabs[1].chosen, false);
  assert.deepEqual(tabs[0].fixes.map(labelsOf), [["all"]]);
});

test("two tabs keep one selection each", () => {
  useStorage();
  const [a, b] = [attemptAt(ACKS + RESTART), attemptAt(ACKS + RESTART)];
  for (const [tab, i] of [[a, 0], [b, 1], [a, 1]]) {
    tab.choose(tab.changes[i], tab.changes[i].choices[1]);
  }
  const { chosen, otherSelections } = attemptAt(ACKS + RESTART);
  assert.deepEqual([chosen, ...otherSelections].map(labelsOf), [["all", "A"], ["A"]]);
});

test("damaged storage is a fresh start", () => {
  for (const stored of ["{", "null", "7", '{"chosen":1,"fix":[null],"replays":-2}']) {
    useStorage(stored);
    const { chosen, fixes, replays } = attemptAt(ACKS);
    assert.deepEqual([chosen, fixes, replays], [[], [], 0], stored);
  }
});

test("a goal never shows a point after the playhead", () => {
  const points = [{ timeMs: 10, state: "met" }, { timeMs: 20, state: "missed" }];
  assert.deepEqual([9, 10, 19, 20].map((ms) => pointAt({ points }, ms).state),
    ["open", "met", "met", "missed"]);
});

test("before the first run, the goals have their labels and no state", () => {
  const goal = "# A note\n  expect lag=0 # No lag, at #1.\n\nexpect failed-count=0  #None fails.";
  assert.deepEqual(unplayedGoals(goal),
    [{ label: "No lag, at #1.", points: [] }, { label: "None fails.", points: [] }]);
});

test("two replays take turns, and report their progress", async () => {
  const asked = [];
  const engine = { async call(_, [, { set }]) {
    const reply = asked.includes(set) ? { script: set } : { progress: 50 };
    asked.push(set);
    return { json: JSON.stringify(reply) };
  } };
  const percents = [];
  const options = { signal: new AbortController().signal, onPercent: (n) => percents.push(n) };
  await Promise.all(["a", "b"].map((set) => callReplay(engine, "", { set }, options)));
  assert.deepEqual(asked, ["a", "a", "b", "b"]);
  assert.deepEqual(percents, [0, 50, 0, 50]);
});

function castOf([brokers, partitions, producers, groups, members]) {
  const names = (prefix, length) => Array.from({ length }, (_, i) => prefix + i);
  return {
    brokers: names("broker", brokers),
    partitions: names("P", partitions),
    sources: names("till", producers),
    groups: new Map(names("group", groups).map((name) => [name, names(name, members)])),
    labelOf: (id) => id,
  };
}

test("the picture's parts stay inside it, and apart", () => {
  for (const sizes of [[1, 1, 1, 0, 0], [3, 3, 1, 1, 2], [3, 6, 2, 1, 4], [5, 12, 4, 3, 7]]) {
    for (const width of [290, 390, 560, 640, 762, 1200]) {
      const layout = arrangeForOperator(castOf(sizes), {}, width);
      const seats = [...layout.producers.values(), ...layout.groups.values()];
      const boxes = [layout.controller, ...layout.cards.values(), ...seats.map(({ box }) => box)];
      for (const box of boxes) {
        const where = `${sizes} at ${width}: ${JSON.stringify(box)}`;
        assert.ok(box.x >= 0 && box.x + box.w <= width, where);
        assert.ok(box.y >= 0 && box.y + box.h <= layout.height, where);
        assert.deepEqual(boxes.filter((other) => overlap(box, other)), [box], where);
      }
    }
  }
});
