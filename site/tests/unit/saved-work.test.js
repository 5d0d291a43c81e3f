// An element's saved work, across tabs, failed saves and an author's edits.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { checksum } from "../../ui/base/checksum.js";
import { fakeStorage, workIn } from "../support/storage.js";

const KEY = "kaen-log playground /page id";

/** Returns the scripts that a new tab would have: the one that opens, and then the others. */
function scriptsIn(storage, lesson) {
  const { text, others } = workIn(storage, lesson).script;
  return [text, ...others];
}

test("each version of a lesson keeps its own script, and a released one opens in any", () => {
  const storage = fakeStorage({ [KEY]: "released" });
  const [one, two] = ["1", "2"].map((script) => () => workIn(storage, { script }).script);
  assert.deepEqual([one().text, two().text, two().earlier], ["released", "released", null]);
  one().save("first");
  assert.deepEqual([two().text, two().earlier], [null, "first"]);
  two().save(null);
  two().save("second");
  assert.deepEqual([one().text, one().earlier, two().text], ["first", null, "second"]);
  one().save(null);
  two().save(null);
  assert.deepEqual({ ...storage }, {});
});

test("an element without an id offers the script that was saved at its place", () => {
  const storage = fakeStorage();
  const open = (script, place) => workIn(storage, { script }, { id: "", place }).script;
  open("1", "top").save("mine");
  assert.deepEqual([open("2", "top").text, open("2", "top").earlier], [null, "mine"]);
  assert.deepEqual([open("1", "top").earlier, open("2", "below").earlier], [null, null]);
});

test("two tabs keep one script each, however often they take turns", () => {
  const storage = fakeStorage();
  const [a, b] = [workIn(storage).script, workIn(storage).script];
  for (const n of [1, 2, 3]) {
    a.save(`a${n}`);
    b.save(`b${n}`);
  }
  assert.deepEqual(scriptsIn(storage), ["b3", "a3"]);
  a.save(null);
  assert.deepEqual(scriptsIn(storage), [null, "b3"]);
});

test("a script is replaced only together with its copy, however full the storage is", () => {
  const [mine, theirs] = ["m".repeat(100), "t".repeat(100)];
  for (let characters = 200; characters < 400; characters += 10) {
    const storage = fakeStorage({}, { characters });
    const { script } = workIn(storage);
    script.save(mine);
    script.replace(theirs);
    assert.ok(scriptsIn(storage).includes(mine), `with room for ${characters}`);
  }
});

test("a script that was cleared in the storage is not set aside afterwards", () => {
  const storage = fakeStorage();
  const { script } = workIn(storage);
  script.save("mine");
  for (const key of Object.keys(storage)) storage.removeItem(key);
  script.replace(null);
  assert.deepEqual({ ...storage }, {});
});

test("help that was opened in any tab stays opened", () => {
  const storage = fakeStorage();
  const [a, b] = [workIn(storage), workIn(storage)];
  a.addHelp({ hintsOpened: 2, solutionShown: true });
  b.addHelp({ hintsOpened: 1, solutionShown: false });
  assert.deepEqual(workIn(storage).help, { hintsOpened: 2, solutionShown: true });
});

const countReplay = (work) => work.updateAttempt(({ replays }) => ({ replays: replays + 1 }));

for (const [kind, save] of Object.entries({
  script: (work) => work.script.save("send tea"),
  hint: (work) => work.addHelp({ hintsOpened: 1, solutionShown: false }),
  guess: (work) => work.keepGuess("ab", 1),
  replay: countReplay,
})) {
  test(`a ${kind} that cannot be saved is reported until a save works`, () => {
    const limit = { characters: 0 };
    const work = workIn(fakeStorage({}, limit));
    assert.equal(work.isUnsaved, false);
    save(work);
    assert.equal(work.isUnsaved, true);
    limit.characters = Infinity;
    save(work);
    assert.equal(work.isUnsaved, false);
  });
}

test("a tab whose saves failed does not erase what another has saved meanwhile", () => {
  const limit = { characters: 0 };
  const storage = fakeStorage({}, limit);
  const [a, b] = [workIn(storage), workIn(storage)];
  for (const [tab, script] of [[a, "a1"], [b, "b1"], [a, "a2"]]) {
    tab.script.save(script);
    countReplay(tab);
    limit.characters = Infinity;
  }
  assert.deepEqual([scriptsIn(storage), workIn(storage).attempt.replays], [["a2", "b1"], 3]);
});

test("a script that is too large to be saved leaves the saved one, and no other", () => {
  const storage = fakeStorage({}, { characters: 200 });
  const { script } = workIn(storage);
  script.save("small");
  script.save("x".repeat(200));
  assert.deepEqual(scriptsIn(storage), ["small"]);
  script.save("small again");
  assert.deepEqual(scriptsIn(storage), ["small again"]);
});

for (const id of ["id", ""]) {
  test(`work outlives the rewording of a goal, ${id ? "with" : "without"} an id`, () => {
    const goal = "expect log-end=2 # Two are stored.\n";
    // As format version 5 stored it.
    const name = id
      || checksum(JSON.stringify({ script: "", goal, expected: null, controls: [], views: [] }));
    const [key, version] = [`kaen-log playground /page ${name}`, checksum(goal)];
    const storage = fakeStorage({
      [key]: "send tea",
      [`${key} for`]: `${version} `,
      [`${key} help ${version}`]: "1 false",
      [`${key} incident ${version}`]: '{"fix":["a"]}',
    });
    const seenWith = (text) => {
      const { script, help, attempt } = workIn(storage, { goal: text }, { id });
      return [script.text, help.hintsOpened, attempt.fix];
    };
    for (const same of [goal, goal.replace("are", "get"), "expect log-end=2\n", goal]) {
      assert.deepEqual(seenWith(same), ["send tea", 1, ["a"]], same);
    }
    assert.deepEqual(seenWith(goal.replace("2", "3")), [null, 0, []]);
  });
}

test("the work on a lesson stays when that lesson turns snapshots off", () => {
  const exercise = "producer till --idempotent\nsend tea --drop ack\n";
  const story = readFileSync(
    new URL("../../content/scenarios/restart-narrows-window.klog", import.meta.url), "utf8");
  const formerStory = story.replace("config snapshots=off\n", "")
    .replace("change snapshots=off to on", "try config snapshots=on as the first line");
  const lessons = [[exercise, `config snapshots=off\n${exercise}`], [formerStory, story]];
  for (const [before, now] of lessons) {
    for (const address of [{}, { id: "" }, { isCourse: true }]) {
      const storage = fakeStorage();
      const former = workIn(storage, { script: before }, address);
      former.script.save(`${before}roll\n`);
      former.keepGuess("a1", 2);
      const work = workIn(storage, { script: now }, address);
      assert.deepEqual([work.script.text, work.guess("a1")], [`${before}roll\n`, 2]);
    }
  }
});
