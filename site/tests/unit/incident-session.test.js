// An incident's session with a stand-in engine: limits, needless changes and earlier fixes.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Attempt } from "../../ui/incident/attempt.js";
import { storedChoiceText } from "../../ui/incident/choice-text.js";
import { IncidentSession } from "../../ui/incident/session.js";
import { findClash, findNeedless } from "../../ui/incident/subsets.js";
import { readCourseWork, writeCourseWork } from "../../ui/saved/course-work.js";
import { mergeWork } from "../../ui/saved/merge.js";
import { fakeStorage, tabOn, workIn } from "../support/storage.js";
import "../support/messages.js";

const choiceOf = (text, set) => ({ label: { text }, set, run: "" });
const changeOf = (name) =>
  ({ label: { text: name }, choices: [choiceOf("off", ""), choiceOf("on", `@till ${name}=1`)] });

/** Opens an incident in a new tab. Each change is a letter, and `goal` matches those of a fix. */
function visit(storage, rules = {}) {
  const { script = "old", offers = "abc", maxChanges = Infinity, goal = /[ac]/, isCourse = true } =
    rules;
  const markup = { at: "1s", maxChanges, changes: [...offers].map(changeOf) };
  const attempt = new Attempt(workIn(storage, { script }, { isCourse }), markup);
  const asked = [];
  const engine = { async call(_, [, { incident, set }]) {
    const letters = set.match(/\w(?==)/g)?.join("") ?? "";
    if (letters) asked.push(`${incident} ${letters}`);
    return { json: JSON.stringify({ incident: {}, goal: { holds: goal.test(letters) } }) };
  } };
  const call = { signal: new AbortController().signal };
  const controller = { set() {}, run: (task) => task(call) };
  const context = { engine, controller, lang: "en", run: () => session.run(call) };
  const reviewed = new Promise((resolve) => {
    context.update = resolve;
  });
  const lesson = { script, goal: "" };
  const session = new IncidentSession({ context, lesson, markup, attempt, onShow() {} });
  const replay = (letters) => {
    attempt.select([...letters].map((name) => markup.changes[offers.indexOf(name)].choices[1]));
    return context.run();
  };
  const earlier = () => attempt.earlierFixes.flat().map((edit) => storedChoiceText(attempt, edit));
  return { attempt, session, asked, reviewed, replay, earlier };
}

test("a selection over the limit is kept, but not replayed", async () => {
  const { attempt, asked, replay } = visit(fakeStorage(), { maxChanges: 2 });
  await assert.rejects(replay("abc"), /3 changes, and the limit is 2/);
  assert.deepEqual([attempt.chosen.length, attempt.replays, asked], [3, 0, []]);
});

test("the shown run is from before or after the selected changes", async () => {
  const { attempt, session, replay } = visit(fakeStorage());
  await session.open();
  assert.equal(session.timing, null);
  attempt.select([attempt.changes[0].choices[1]]);
  assert.equal(session.timing, "untested");
  await replay("b");
  assert.equal(session.timing, "after");
  session.show(session.original);
  assert.equal(session.timing, "before");
  session.show(session.lastReplay.answer);
  attempt.putAllBack();
  assert.equal(session.timing, "untested");
});

test("a change is needless only if the goal is met without it", async () => {
  for (const [fix, goal, kind, choices] of [
    ["ab", /ab/, "none", ""],
    ["ab", /a/, "all", "b"],
    ["ab", /a|b/, "either", "ab"],
    ["abc", /a/, "all", "bc"],
    ["abc", /a[bc]/, "any", "bc"],
  ]) {
    const judge = async (rest) => goal.test(rest.join("")) ? "met" : "missed";
    assert.deepEqual(await findNeedless([...fix], judge), { kind, choices: [...choices] });
  }
});

test("the search for needless changes follows the verdict, and is no replay", async () => {
  const { attempt, session, asked, reviewed, replay } = visit(fakeStorage());
  assert.equal((await replay("ab")).state, "solved");
  assert.deepEqual(asked, ["replay ab"]);
  await reviewed;
  assert.deepEqual(session.lastReplay.needless.choices, [attempt.chosen[1]]);
  assert.deepEqual([attempt.replays, attempt.fixes.length], [1, 1]);
});

test("a new replay ends the search for needless changes", async () => {
  const { asked, reviewed, replay } = visit(fakeStorage());
  await replay("ab");
  await replay("b");
  await reviewed;
  assert.deepEqual(asked, ["replay ab", "replay b"]);
});

test("a clash names only the choices that cause it", async () => {
  for (const [refused, clash] of [[/b.*d/, "bd"], [/c/, "c"]]) {
    const judge = async (rest) => refused.test(rest.join("")) ? "refused" : "missed";
    assert.deepEqual(await findClash([..."abcd"], judge), [...clash]);
  }
});

for (const [update, rules, texts, replayed] of [
  ["a new script", { script: "new" }, ["a: on", "b: on"], []],
  ["a lower limit", { maxChanges: 1 }, ["a: on", "b: on"], []],
  ["the loss of a choice", { offers: "bc" }, ["a=1", "b: on"], []],
  ["a stricter goal", { goal: /c/ }, ["a: on", "b: on"], ["replay ab"]],
]) {
  test(`a fix in the course outlives ${update}, more attempts, a tab and a file`, async () => {
    const storage = fakeStorage();
    await visit(storage).replay("ab");
    const second = visit(storage, rules);
    await second.replay("b");

    const first = visit(storage, rules);
    assert.equal((await first.session.open()).state, "solved");
    assert.deepEqual([first.earlier(), first.asked, first.attempt.replays], [texts, replayed, 2]);
    first.session.tryAnother();
    assert.equal((await first.replay("b")).state, "own");
    assert.equal((await first.session.resume(first.attempt.fixToResume)).state, "solved");

    const elsewhere = fakeStorage();
    await visit(elsewhere, rules).replay("b");
    const [ours, theirs] = [elsewhere, storage].map((each) => readCourseWork("/", tabOn(each)));
    writeCourseWork("/", mergeWork(ours, theirs, ""), tabOn(elsewhere));
    assert.equal((await visit(elsewhere, rules).session.open()).state, "solved");

    await second.replay("c");
    assert.deepEqual([first.earlier(), first.attempt.fixes.length], [texts, 1]);
    first.session.reset();
    assert.equal((await visit(storage, rules).session.open()).state, "idle");
  });
}

test("an author's edit starts an incident afresh, but a new limit does not", async () => {
  for (const [rules, state] of [[{ script: "new" }, "idle"], [{ offers: "bc" }, "idle"],
    [{ goal: /c/ }, "own"], [{ maxChanges: 1 }, "solved"]]) {
    const storage = fakeStorage();
    await visit(storage, { isCourse: false }).replay("ab");
    assert.equal((await visit(storage, { ...rules, isCourse: false }).session.open()).state, state);
  }
});
