// The two ends of the overview: producers and groups, and their wires to the partitions.

import { h } from "../../base/dom.js";
import { around, clamp, curve, elbow, middleOf, rightOf } from "../../stage/geometry.js";
import { formsOf } from "../../stage/replica.js";
import { DASHED, arrow, glyph, label, line, rect } from "../../stage/shapes.js";
import { SQUEEZE, measure } from "../../stage/text.js";
import { assignmentLine } from "../../stage/wires.js";
import { arrowView } from "./broker-card.js";
import { ARROW_WIDTH } from "./layout.js";
import { portraitWire } from "./portraits.js";
import { COUNTS, memberWords, rateText } from "./words.js";

/** @import { StoryTables } from "../../../embed/klog.mjs" */
/** @import { Child } from "../../base/dom.js" */
/** @import { Box, Point } from "../../stage/geometry.js" */
/** @import { Translate } from "../../types.js" */
/** @import { GroupSeat, ProducerSeat } from "./layout.js" */
/** @import { Scene } from "./overview.js" */

const LINE = 15;
const SOFT = /** @type {const} */ ({ colour: "soft", anchor: "start" });

/**
 * Draws a client's glyph at the left of a box, as large as its name leaves room for, and returns
 * the rest of the box.
 * @type {(scene: Scene, id: string, box: Box, besideName?: number) =>
 *   { mark: Child, x: number, w: number }}
 */
function portraitOf({ cast, icons }, id, box, besideName = 0) {
  const needed = Math.max(cast.sources.includes(id) ? 60 : 112,
    measure(cast.nameOf(id), 15, 700) / SQUEEZE + 6 + besideName);
  const size = box.h >= 46 && box.w - 40 >= needed ? 40 : Math.min(box.h - 2, 26);
  if (box.w - size < needed || box.h < 20) return { ...box, mark: null };
  const [x, y] = [box.x + size / 2, middleOf(box)];
  return { x: box.x + size + 6, w: box.w - size - 6, mark: [
    size === 40 && rect(around([x, y], size, size), size / 2, "sheet", "hair"),
    glyph(cast.iconOf(id, icons), x, y, Math.min(size, 27), "indigo")] };
}

/**
 * A long name gets smaller letters before it is cut.
 * @type {(scene: Scene, id: string, at: Point, max: number, largest: number) => Child}
 */
function nameView({ cast }, id, [x, y], max, largest) {
  const name = cast.nameOf(id);
  const size = measure(name, largest, 700) <= max * SQUEEZE ? largest : 12;
  return label(cast.fit(name, max, size), x, y, { size, weight: 700, anchor: "start", max });
}

/**
 * Returns a name in two lines if it is too long for one, and has a mark to break at.
 * @type {(name: string, max: number) => string[] | undefined}
 */
function brokenName(name, max) {
  const fits = (/** @type {string} */ text) => measure(text, 12, 700) <= max * SQUEEZE;
  if (fits(name)) return undefined;
  return [...name.matchAll(/[-_.]/g)]
    .map(({ index }) => [name.slice(0, index + 1), name.slice(index + 1)])
    .find((lines) => lines.every(fits));
}

/**
 * Draws where a producer's waiting records are, in a column or in one line.
 * @type {(t: Translate, sender: StoryTables["senders"] | undefined, box: Box) => Child}
 */
const countsView = (t, sender, box) => COUNTS.map((name, i) => {
  const isLine = box.h < 3 * LINE;
  const { x, y, w, h: height } = isLine ? { ...box, x: box.x + i * box.w / 3, w: box.w / 3 - 6 }
    : { ...box, y: box.y + i * box.h / 3, h: box.h / 3 };
  const n = sender?.[name] ?? 0;
  const word = t(`cluster.overview.count.${name}`);
  const size = height > 20 ? 13 : 12;
  const wordWidth = Math.min(measure(word, size, 400), w - 30);
  const isAlarm = name === "retrying" && n > 0 || name === "buffered" && sender?.full;
  return [label(word, x, y + height / 2, { ...SOFT, size, max: wordWidth }),
    label(formsOf(n), isLine ? x + wordWidth + 6 : x + w, y + height / 2,
      { size, anchor: isLine ? "start" : "end", max: w - wordWidth - 6, weight: n ? 700 : 400,
        colour: isAlarm ? "differs" : n ? "ink" : "soft" })];
});

/**
 * Draws the blocked sends and the last exception, whose name may break between its words.
 * @type {(t: Translate, sender: StoryTables["senders"], box: Box) => Child}
 */
function errorView(t, { blocked, full, lastError }, box) {
  const colour = full || lastError ? "differs" : "soft"; // a first send waits for metadata
  const max = box.w - 17;
  const room = Math.round(box.h / LINE);
  const lines = blocked > 0 ? [t("cluster.overview.blocked", { n: blocked })] : [];
  if (lastError && blocked > 0 && room === 1) lines[0] += " · ";
  else if (lastError) lines.push("");
  for (const word of lastError?.match(/.[a-z]*/g) ?? []) {
    const isFull = measure(lines.at(-1) + word) > max * SQUEEZE && lines.length < room;
    lines.push(isFull ? word : lines.pop() + word);
  }
  return lines.length > 0 && [glyph(lastError ? "error" : "wait", box.x + 7, box.y + 7, 13, colour),
    lines.map((text, i) => label([text, text.replace(/Exception$/, "")], box.x + 17,
      box.y + 7 + i * LINE, { colour, weight: 600, anchor: "start", max }))];
}

/** @type {(scene: Scene, id: string, seat: ProducerSeat) => Child} */
export function producerView(scene, id, { box, head, slider, counts, error, menu }) {
  const { t, state, layout } = scene;
  const sender = state.senders.get(id);
  const isKilled = layout.isKafka && state.actors.get(id)?.up === false;
  const arrowWidth = menu ? ARROW_WIDTH : 0;
  const { mark, x, w } = portraitOf(scene, id, head, arrowWidth);
  const nameWidth = w - arrowWidth;
  const y = middleOf(head);
  const isOneLine = head.h < 34;

  let note = isOneLine ? "" : t("stage.role.producer");
  if (isKilled) note = t("stage.status.killed");
  else if (sender && sender.rate > 0 && !slider) note = rateText(t, sender.rate);
  else if (sender && isOneLine) note = `acks=${sender.acks}`;
  const noteStyle = isKilled ? { ...SOFT, colour: "cut", weight: 700 } : SOFT;

  const named = Math.min(measure(scene.cast.nameOf(id), 14, 700), nameWidth) + 6;
  const lines = head.h > 50 ? brokenName(scene.cast.nameOf(id), nameWidth) : undefined;
  const name = lines?.map((text, i) =>
    label(text, x, y - 16 + i * 14, { weight: 700, anchor: "start", max: nameWidth }));
  const card = isKilled ? rect(box, 10, "floor", "cut", DASHED) : rect(box, 10, "sheet", "hair");
  return h("g", { "data-actor": id }, card, mark, menu && arrowView(menu),
    isOneLine ? [nameView(scene, id, [x, y], nameWidth, 14),
      label([note, ""], x + named, y, { ...noteStyle, max: nameWidth - named })]
      : [name ?? nameView(scene, id, [x, y - 8], nameWidth, 15),
        label(note, x, y + (name ? 14 : 9), { ...noteStyle, max: w })],
    layout.isKafka && countsView(t, sender, counts), sender && errorView(t, sender, error));
}

/**
 * Draws a consumer in three lines, two or one.
 * @type {(scene: Scene, id: string, box: Box) => Child}
 */
function memberView(scene, id, box) {
  const { t, cast } = scene;
  const { partitions, status, colour } = memberWords(scene, id);
  const lines = box.h >= 46 ? 3 : box.h >= 32 ? 2 : 1;
  const { mark, x, w } = lines > 1 ? portraitOf(scene, id, box) : { ...box, mark: null };
  const y = middleOf(box);
  const size = 11 + lines;
  const list = [partitions.join(" "), `${partitions[0]} +${partitions.length - 1}`, ""];
  if (partitions.length < 2) list.splice(1, 1);
  else list.splice(1, 0, t("cluster.overview.partitions", { n: partitions.length }));
  const strong = { ...SOFT, colour, weight: 700, max: w };
  const brief = status.at(w > 240 ? 0 : -1) ?? ""; // which leaves room for the partitions
  const tail = lines > 1 ? 0 : Math.min(measure(brief, 12, 700), w * 0.62);
  const named = Math.min(measure(cast.nameOf(id), size, 700), w - tail - 4);
  const top = y - (lines - 1) * 8;
  return h("g", { "data-actor": id }, rect(box, 0, "none"), mark,
    nameView(scene, id, [x, top], named, size),
    lines === 3 ? label(list, x, y, { ...SOFT, max: w })
      : label(list, x + named + 5, top, { ...SOFT, max: w - named - tail - 8 }),
    lines > 1 ? label(status, x, 2 * y - top - 1, strong)
      : label(status, x + w, y, { ...strong, anchor: "end", max: tail }));
}

/** @type {(scene: Scene, seat: GroupSeat) => Child} */
export function groupView(scene, { name, box, list, hasTitle, menu }) {
  const { t, cast, state, lists } = scene;
  const { seats = new Map(), more } = lists.get(name) ?? {};
  const { state: phase = "Stable", lag } = state.groups.get(name) ?? {};
  const note = phase === "Stable" || phase === "Empty" ? "" : t(`stage.group.${phase}`);
  const right = rightOf(list) - (menu ? ARROW_WIDTH : 0);
  const room = right - list.x - (note ? measure(note, 12, 400) + 6 : 0);
  const y = (box.y + list.y) / 2 + 2;
  return h("g", { "data-group": name || "none" }, rect(box, 10, "none", "line", DASHED),
    hasTitle && label(name ? [t("stage.group", { name }), cast.fit(name, room, 13)]
      : t("cluster.overview.consumers"), list.x, y,
    { size: 13, weight: 700, anchor: "start", max: room }),
    hasTitle && label(note, right, y, { colour: "indigo", anchor: "end" }),
    menu && arrowView(menu),
    [...seats].map(([id, seat]) => memberView(scene, id, seat)),
    seats.size === 0 && lag !== undefined
      && label(`${t("stage.group.Empty")} · ${t("stage.lag", { n: Number(lag) })}`, list.x,
        middleOf(list), { ...SOFT, max: list.w }),
    more && label(t("cluster.overview.more", { n: more.count }), more.x, middleOf(more), SOFT));
}

/**
 * Returns the path that records take between a client and a partition, if it is drawn. A lone row
 * does not look like a row, so its end would read as the last broker. There a consumer's wire
 * starts at the leader, and passes under the other brokers.
 * @type {(scene: Scene, client: string, partition: string) => Point[] | undefined}
 */
export function wireOf(scene, client, partition) {
  const { cast, state, layout, rows } = scene;
  const wire = rowWire(scene, client, partition);
  const [start, end] = [wire?.[0], wire?.at(-1)];
  const leader = state.partitions.get(partition)?.leader ?? "";
  const card = layout.cards.get(leader);
  if (!start || !end || !card || rows.size > 1 || layout.caption || cast.sources.includes(client)
    || leader === cast.brokers.at(-1)) return wire;
  const [x, foot] = [card.x + card.w / 2, card.y + card.h];
  const y = clamp(((layout.harm ?? layout.lag)?.y ?? layout.height) - 3, foot + 3, foot + 12);
  const turn = layout.portraits.get(client)?.wireX ?? start[0] + 10;
  return elbow([x, foot], [x, y], [turn, y], [turn, end[1]], end);
}

/** @type {typeof wireOf} */
function rowWire({ layout, rows, members }, client, partition) {
  const { isWide, producers, grid, tag } = layout;
  const [row, member] = [rows.get(partition), members.get(client)];
  const producer = producers.get(client)?.box;
  if (!row) return undefined;
  const portrait = layout.portraits.get(client);
  if (portrait) return portraitWire(portrait, row);
  if (!isWide) {
    const last = producer && [...producers.values()].at(-1)?.box;
    return last && [[grid.x + tag / 2, last.y + last.h], [grid.x + tag / 2, grid.y - 3]];
  }
  return producer ? curve([rightOf(producer), middleOf(producer)], [row.x, middleOf(row)])
    : member && curve([rightOf(row), middleOf(row)], [member.x - 2, middleOf(member)]);
}

/** @param {Scene} scene */
export function sendingView(scene) {
  const { cast, layout, rows } = scene;
  const wires = cast.sources.flatMap((id) =>
    [...rows.keys()].map((partition) => wireOf(scene, id, partition)));
  const reachesRows = layout.isWide || layout.portraits.size > 0;
  return h("g", null, reachesRows ? wires.map((wire) => wire && line(wire, "line", 1.2))
    : wires[0] && arrow(wires[0], "line"));
}

/** @param {Scene} scene */
export const assignmentsView = (scene) => h("g", null, [...scene.state.assignments.values()]
  .map(({ actor, partition, standing }) => {
    const wire = wireOf(scene, actor, partition);
    return wire && h("g", { "data-wire": `${actor} ${partition}`, "data-standing": standing },
      assignmentLine(wire, standing));
  }));
