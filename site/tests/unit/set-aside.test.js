// Whatever replaces a reader's script sets it aside, and each mode of the playground page keeps its
// own. The engine is real. Opening the same storage again is a reload.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";

import { Modes } from "../../ui/playground/modes.js";
import { openSession } from "../support/session.js";
import { fakeStorage, workIn } from "../support/storage.js";

const KEY = "kaen-log playground /page id";
const START = "config mode=kafka\nwait 1s\n";
const [MINE, THEIRS, EXAMPLE] = ["send mine\n", "send theirs\n", "send example\n"];
const CLUSTER = "config mode=kafka replicas=2\nkill A\n";
const SEND = { edit: "button", name: "send", record: "more" };

globalThis.__KLOG_CONTENT__ = { examples: { example: EXAMPLE }, kafkaMode: [] };

/** `act` does one thing, and waits for its runs. */
async function openPage(storage, linked) {
  const work = workIn(storage, { published: [START, EXAMPLE] });
  const { session, controller } = openSession({ script: START }, {
    script: work.script.text ?? START,
    store: work.script,
    hooks: { stepsBegun: () => 9, onDisplay() {}, onRefusal: assert.fail },
  });
  if (linked) session.openLinked(linked.script);
  const modes = new Modes(session, work, START, () => linked.mode);
  const openingMode = modes.current;
  async function act(action) {
    void action();
    modes.follow();
    while (controller.isBusy && controller.state !== "failed") await turn();
    modes.follow();
  }
  const type = (script) => act(() => {
    session.type(script);
    return session.replay();
  });
  await act(() => session.replay());
  return { session, modes, openingMode, act, type, toggle: () => act(() => modes.toggle()) };
}

const othersIn = (storage) => workIn(storage).script.others;

const REPLACEMENTS = {
  "a press on a link's script": ({ session }) => {
    session.openLinked(THEIRS);
    session.press(SEND);
  },
  "typing in a link's script": ({ session, type }) => {
    session.openLinked(THEIRS);
    return type(THEIRS + THEIRS);
  },
  "Undo between two links": ({ session }) => {
    session.openLinked(THEIRS);
    session.openLinked(THEIRS + THEIRS);
    session.undo();
  },
  "a press on a guide's script": ({ session }) => {
    session.showGuided(EXAMPLE, { from: 0 });
    session.press(SEND);
  },
  "an example": ({ session }) => session.replace(EXAMPLE),
  "Reset": ({ session }) => session.reset(),
  "a switch of the mode": ({ modes }) => modes.toggle(),
};

for (const [name, replace] of Object.entries(REPLACEMENTS)) {
  test(`${name} sets the reader's script aside`, async () => {
    const storage = fakeStorage();
    const page = await openPage(storage);
    await page.type(MINE);
    await page.act(() => replace(page));
    assert.notEqual(workIn(storage).script.text, MINE);
    assert.deepEqual(othersIn(storage), [MINE]);

    const reloaded = await openPage(storage);
    await reloaded.act(() => reloaded.session.replace(MINE));
    assert.equal(workIn(storage).script.text, MINE);
    assert.ok(!othersIn(storage).includes(MINE));
  });
}

test("edits, examples and the page's own script are not set aside", async () => {
  const storage = fakeStorage();
  const { session, act, type } = await openPage(storage);
  await act(() => session.replace(EXAMPLE));
  await act(() => session.replace(START));
  await act(() => session.replace(EXAMPLE));
  await act(() => session.press(SEND));
  await act(() => session.undo());
  await type(MINE);
  assert.deepEqual(othersIn(storage), []);
});

test("Undo of a switch between two of the reader's scripts keeps both", async () => {
  const storage = fakeStorage({ [KEY]: MINE, [`${KEY} others`]: JSON.stringify([THEIRS]) });
  const { session, act } = await openPage(storage);
  await act(() => session.replace(THEIRS));
  await act(() => session.undo());
  assert.deepEqual([session.script, othersIn(storage)], [MINE, [THEIRS]]);
});

test("a press in the past sets the script aside, unless it only shortens a wait", async () => {
  for (const [script, others] of [[`${START}wait 9s\nkill A\n`, 1], [`${START}wait 9s\n`, 0]]) {
    const storage = fakeStorage({ [KEY]: script });
    const { session, act } = await openPage(storage);
    await act(() => session.press({ ...SEND, atMs: session.answer.startMs + 3000 }));
    assert.equal(session.script, `${START}wait 2s\nsend more\n`);
    assert.deepEqual(othersIn(storage), Array(others).fill(script));
  }
});

for (const [mode, right, wrong] of [["kafka", "kill", "kil"], ["kafka", "replicas", "replica"],
  ["kafka", "kafka", "kafak"], ["kafka", "config", "confg"], ["steps", "send", "sned"]]) {
  test(`"${wrong}" keeps its mode through a reload, and the other mode's script`, async () => {
    const storage = fakeStorage();
    const first = await openPage(storage);
    await first.type(CLUSTER);
    await first.toggle();
    await first.type(MINE);
    if (mode === "kafka") await first.toggle();
    const mistyped = first.session.script.replace(right, wrong);
    await first.type(mistyped);

    const { session, modes, toggle } = await openPage(storage);
    assert.deepEqual([modes.current, session.script], [mode, mistyped]);
    await toggle();
    assert.equal(session.script, mode === "kafka" ? MINE : CLUSTER);
    await toggle();
    assert.deepEqual([modes.current, session.script], [mode, mistyped]);
  });
}

test("a mistyped script that was stored without its mode gets the engine's", async () => {
  const mistyped = CLUSTER.replace("kill", "kil");
  const { session, modes, toggle } = await openPage(fakeStorage(
    { [KEY]: mistyped, [`${KEY} kafka`]: CLUSTER, [`${KEY} steps`]: MINE }));
  assert.equal(modes.current, "kafka");
  await toggle();
  assert.equal(session.script, MINE);
});

test("a script that changes its mode sets that mode's script aside", async () => {
  const storage = fakeStorage({ [KEY]: CLUSTER, [`${KEY} steps`]: MINE });
  const { modes, type } = await openPage(storage);
  await type(THEIRS);
  assert.deepEqual([modes.current, othersIn(storage)], ["steps", [MINE]]);
});

for (const emptied of ["", "\n", "# config mode=kafka\n"]) {
  for (const steps of [MINE, ""]) {
    test(`a cluster emptied to ${JSON.stringify(emptied)} leaves ${JSON.stringify(steps)} alone`,
      async () => {
        const storage = fakeStorage({ [KEY]: CLUSTER, [`${KEY} steps`]: steps });
        const first = await openPage(storage);
        await first.type(emptied);
        assert.deepEqual([first.modes.current, othersIn(storage)], ["kafka", [CLUSTER]]);

        const { session, modes, toggle } = await openPage(storage);
        assert.deepEqual([modes.current, session.script], ["kafka", emptied]);
        await toggle();
        assert.deepEqual([modes.current, session.script], ["steps", steps]);
      });
  }
}

test("a cluster's script that is typed anew leaves the other mode its own", async () => {
  const storage = fakeStorage({ [KEY]: CLUSTER, [`${KEY} steps`]: MINE });
  const { session, type, toggle } = await openPage(storage);
  for (const script of ["", "config repl", "config replicas=2", "config replicas=3",
    "config replicas=3 mode=kafka"]) await type(script);
  assert.deepEqual(othersIn(storage), [CLUSTER]);
  await toggle();
  assert.equal(session.script, MINE);
});

test("two scripts that are pasted in turn each stay in their mode", async () => {
  const { session, type, toggle } = await openPage(fakeStorage());
  await type(MINE);
  await type(CLUSTER);
  await toggle();
  assert.equal(session.script, MINE);
});

test("Undo of a deleted config line leaves the other mode its own", async () => {
  const storage = fakeStorage({ [KEY]: START + THEIRS, [`${KEY} steps`]: MINE });
  const { session, act, type, toggle } = await openPage(storage);
  await type(THEIRS);
  await act(() => session.undo());
  assert.deepEqual(othersIn(storage), []);
  await toggle();
  assert.equal(session.script, MINE);
});

test("Undo of a switch returns to an empty step mode", async () => {
  const { session, modes, act, toggle } = await openPage(fakeStorage({ [KEY]: CLUSTER }));
  await toggle();
  await toggle();
  await act(() => session.undo());
  assert.deepEqual([modes.current, session.script], ["steps", ""]);
  await toggle();
  assert.equal(session.script, CLUSTER);
});

test("a link opens in the mode that it names, until the engine has run it", async () => {
  for (const [script, named, ran] of [[CLUSTER, "kafka", "kafka"], [THEIRS, "steps", "steps"],
    [THEIRS, "kafka", "steps"], ["sned tea\n", "kafka", "steps"]]) {
    const storage = fakeStorage({ [KEY]: MINE, [`${KEY} mode`]: "steps" });
    const stored = { ...storage };
    const { modes, openingMode } = await openPage(storage, { script, mode: named });
    assert.deepEqual([openingMode, modes.current, { ...storage }], [named, ran, stored], script);
  }
});

for (const [mode, whole] of [["step", MINE + THEIRS + MINE], ["Kafka", `${CLUSTER}wait 2s\n`]]) {
  test(`after a reload, Undos in ${mode} mode set the whole script aside, once`, async () => {
    const storage = fakeStorage({ [KEY]: whole });
    for (const lines of [2, 1]) {
      const { session, act } = await openPage(storage);
      await act(() => session.undo());
      assert.equal(session.script.trim().split("\n").length, lines);
      assert.deepEqual(othersIn(storage), [whole]);
    }
  });
}

test("Undo sets aside what was typed, unless the typing only removed lines", async () => {
  const storage = fakeStorage({ [KEY]: MINE });
  const { session, act, type } = await openPage(storage);
  for (const script of [MINE + THEIRS, MINE + THEIRS + THEIRS, THEIRS]) await type(script);
  await act(() => session.undo());
  assert.deepEqual(othersIn(storage), []);
  await act(() => session.undo());
  await act(() => session.undo());
  assert.deepEqual([session.script, othersIn(storage)], [MINE, [MINE + THEIRS + THEIRS]]);
});

test("Undo sets aside what was typed into a guide's script", async () => {
  const storage = fakeStorage({ [KEY]: MINE });
  const { session, act, type } = await openPage(storage);
  await act(() => session.showGuided(EXAMPLE, { from: 0 }));
  await type(EXAMPLE + THEIRS);
  await act(() => session.undo());
  assert.deepEqual([workIn(storage).script.text, othersIn(storage)], [MINE, [EXAMPLE + THEIRS]]);
});

test("a switch just after a paste of the other mode's script traps nobody", async () => {
  const { session, modes, act, toggle } = await openPage(fakeStorage({ [KEY]: MINE }));
  await act(() => {
    session.type(CLUSTER);
    modes.toggle();
  });
  await toggle();
  await toggle();
  assert.equal(modes.current, "steps");
});
