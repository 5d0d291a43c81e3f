// What the playground's controls offer before the reader has chosen anything.

import assert from "node:assert/strict";
import { test } from "node:test";

import { Actions } from "../../ui/connect/actions.js";
import { valueView } from "../../ui/bytes/batch-view.js";
import { translator } from "../../ui/base/i18n.js";
import { ActionBar } from "../../ui/playground/action-bar.js";
import "../support/controls.js";
import "../support/messages.js";

const t = translator("th");
const all = (node, tag) =>
  node.tag === tag ? [node] : node.children?.flatMap((child) => all(child, tag)) ?? [];

function actionsOf(...controls) {
  const brokers = [{ actor: "A", name: "A", up: false, ready: ["restart"] },
    { actor: "B", name: "B", up: true, ready: ["restart", "fsync", "elect-unclean"] }];
  const source = { controls, menus: [], views: ["picture"] };
  const presses = [];
  const session =
    { press: (edit) => presses.push(edit), answer: { controls: { states: [{ brokers }] } } };
  const bar = new ActionBar({ t, source, session, actions: new Actions(source, session, { t }),
    context: { course: true, update() {} }, cluster: () => null });
  return Object.assign(bar, { source, presses });
}

test("the unclean election's menu shows a broker that can win, until the reader chooses", () => {
  const actions = actionsOf("broker", "crash", "restart", "elect-unclean");
  const [{ props }] = all(actions.view(), "button");
  assert.equal(props["aria-disabled"], false);
  props.onclick();
  assert.deepEqual(actions.presses.map(({ broker }) => broker), ["B"]);
  const chosen = (each) => all(each.view(), "select")[0].props.value;
  actions.set("broker", "A");
  assert.equal(chosen(actions), "A");
  assert.equal(chosen(actionsOf("broker", "elect-unclean", "fsync")), "A");
});

/** Returns a bar whose engine has one client, and makes a second the current one after a press. */
function barWithClients(course, controls) {
  const stateOf = (...names) => {
    const clients = names.map((name) => ({ name, ready: ["leave"] }));
    return { brokers: [], consumers: clients, producers: clients, ready: ["leave"],
      consumer: names.at(-1), producer: names.at(-1) };
  };
  const source = { controls, menus: [], views: ["picture"] };
  const states = [stateOf("old")];
  const presses = [];
  const session = { answer: { controls: { states } }, press(edit) {
    presses.push(edit);
    states.push(stateOf("old", "new"));
  } };
  const bar = new ActionBar({ t, source, session, actions: new Actions(source, session, { t }),
    context: { course, update() {} }, cluster: () => null });
  return Object.assign(bar, { presses, states });
}

test("in the course a menu stays on its client, and an author's follows the new one", () => {
  for (const [menu, add, act] of
    [["member", "add-member", "leave"], ["producer", "second-producer", "txn-commit"]]) {
    for (const [course, shown, sent] of [[{}, "old", "old"], [null, "new", ""]]) {
      const bar = barWithClients(course, [menu, add, act]);
      bar.press(add);
      assert.equal(all(bar.view(), "select")[0].props.value, shown);
      bar.press(act);
      assert.equal(bar.presses[1][menu], sent);
    }
  }
});

test("a menu stays on the first client if a peer is added before the engine has answered", () => {
  const bar = barWithClients({}, ["member", "add-member", "leave"]);
  bar.states.pop();
  bar.press("add-member");
  assert.equal(all(bar.view(), "select")[0].props.value, "old");
});

test("the button that appends a seek says so", () => {
  const [button] = all(barWithClients(null, ["replay"]).view(), "button");
  assert.equal(button.children.at(-1).children[0], "seek ไปต้น log");
});

test("only a broker that is off offers to be switched on", () => {
  const labels = ["A", "B"].map((actor) => actionsOf("restart").actions.faults(actor)[0].label);
  assert.deepEqual(labels, ["เปิดเครื่อง", "restart"]);
});

test("the selected record's own value is offered for a flip", () => {
  const fields = [["baseOffset", "5"], ["offsetDelta", "0"], ["value", "a"], ["offsetDelta", "1"],
    ["offsetDelta", "3"], ["value", "b"]]
    .map(([name, value], i) => ({ name, value, pos: 100 + i, size: 1 }));
  const view = (offset) =>
    valueView(t, { pos: 100, hex: "050061020662", fields }, offset, { set: (pos) => pos });
  assert.deepEqual(all(view(8), "input").map(({ props }) => props.onchange()), [105]);
  assert.equal(view(6), undefined); // its value is cut off
});

test("commands bring a menu only while it has a choice", () => {
  const actions = actionsOf("leave", "fsync");
  const { state, source } = actions;
  source.menus = ["member", "broker"];
  const consumers = [{ name: "ann", ready: [] }];
  Object.assign(state, { ready: [], consumer: "ann", consumers });
  const chosen = () => all(actions.view(), "select").map(({ props }) => props.value);
  assert.deepEqual(chosen(), [""]); // no broker is named, so fsync still goes to the leader
  consumers.push({ name: "bob", ready: [] });
  assert.deepEqual(chosen(), ["ann", ""]);
});

test("commands bring a button for an older batch once there is one", () => {
  const actions = actionsOf("retry");
  const { state, source, presses } = actions;
  source.menus = ["retry-any"];
  const batches = [{ batch: 1, firstSeq: -1 }];
  Object.assign(state, { ready: ["retry", "retry-any"], batches });
  assert.equal(all(actions.view(), "button").length, 1);
  batches.push({ batch: 2, firstSeq: -1 });
  all(actions.view(), "button")[1].props.onclick();
  assert.deepEqual(presses.map(({ name, batch }) => [name, batch]), [["retry-any", "1"]]);
});
