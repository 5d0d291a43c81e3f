// Where everything in the overview stands. It depends on the cast, the size and the controls on
// offer, and never on the moment, so that nothing moves under the pointer.

import { clamp, rightOf } from "../../stage/geometry.js";
import { measure } from "../../stage/text.js";

/** @import { Cast } from "../../stage/cast.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Portrait } from "./lesson-layout.js" */

/**
 * @typedef {object} Needs
 * @property {boolean} isKafka
 * @property {boolean} isCompact
 * @property {boolean} isSimplified
 * @property {boolean} hasHarm the picture has a row for lost and failed records
 * @property {boolean} hasLag the pile of the lag is at its foot
 * @property {boolean} hasRestart
 * @property {number} faults how many buttons a broker has
 * @property {boolean} hasController
 * @property {boolean} hasControllerMenu
 * @property {boolean} hasCoordinator a broker may have the coordinator's tag on its top edge
 * @property {boolean} hasProducerMenu
 * @property {boolean} hasGroupMenu
 * @property {boolean} hasLoad the producers have sliders
 * @property {boolean} hasRate so do the groups
 * @property {boolean} hasAdd
 * @property {boolean} hasLeave
 */
/** @typedef {ReturnType<typeof arrange> & { lag?: Box }} Layout */
/** @typedef {ReturnType<typeof producerAt>} ProducerSeat */
/** @typedef {ReturnType<typeof groupAt>} GroupSeat */

export const TARGET = 44;
export const THIN = 18;
/** With more partitions the rows are thin, and a band of them is one target. */
export const MAX_FULL_ROWS = 4;
export const HARM_HEIGHT = 22;
/** The room above the brokers for the coordinator's tag, where the controller leaves none. */
export const TAG_HEIGHT = 12;
/** The width that the arrow of a client's menu takes from its words. */
export const ARROW_WIDTH = 20;
const BAND = 3;
const PRODUCER_WIDTH = 126;
const GROUP_WIDTH = 176;
/** A group of this height has three lines for one member. */
const ROOMY_GROUP = 84;
const GAP = 6;
/** With less for each broker, the clients stand above and below the brokers. */
const MIN_COLUMN = 96;
const MAX_COLUMN = 220;
const [MIN_WIRE, WIRE, MAX_WIRE] = [24, 35, 110];
/** The least spacing, which lets three brokers show their faults in a window of 1280 px. */
const TIGHT = { margin: 4, gap: 3, wires: 26 };
const MAX_LISTED = 12;
/** A list of members needs this width for a second column. */
const TWO_COLUMNS = 250;

/**
 * Places a producer as a card beside the brokers, or as a strip above them. `height` includes the
 * room for an error under a card.
 * @param {Needs} needs
 * @param {"large" | "small" | "strip"} form
 * @param {Omit<Box, "h">} at
 */
function producerAt({ isKafka, hasLoad, hasProducerMenu }, form, { x, y, w }) {
  const inner = { x: x + 10, w: w - 20 };
  /** @type {(head: Box) => Box | null} */
  const menuOver = (head) => hasProducerMenu
    ? { x, y, w: rightOf(head) + 6 - x, h: Math.max(head.h + 4, TARGET) } : null;
  if (form === "strip" && hasLoad) {
    const head = { ...inner, y: y + 2, w: clamp(w * 0.25, 64, 150), h: TARGET };
    const counts = { x: x + w - 98, y: y + 4, w: 88, h: 51 };
    return { box: { x, y, w, h: 59 }, height: 59, head, counts, menu: menuOver(head),
      slider: { ...head, x: rightOf(head) + 8, w: counts.x - rightOf(head) - 22 },
      error: { ...inner, y: y + 42, w: w - 114, h: 14 } };
  }
  if (form === "strip" && isKafka) {
    const head = { ...inner, y: y + 2, w: w * 0.36, h: 20 };
    const h = hasProducerMenu ? TARGET : 40;
    return { box: { x, y, w, h }, height: h, head, slider: null, menu: menuOver(head),
      counts: { ...inner, y: y + 22, h: 16 },
      error: { x: rightOf(head) + 6, y: y + 5, w: inner.w - head.w - 6, h: 14 } };
  }
  const isLarge = form === "large";
  const smallHead = Math.max(isKafka ? 22 : 34, hasProducerMenu ? TARGET - 4 : 0);
  const head = { ...inner, y: y + 4, h: isLarge ? 56 : smallHead };
  const slider = { ...inner, y: head.y + head.h, h: hasLoad ? TARGET : 0 };
  const counts = { ...inner, y: slider.y + slider.h, h: !isKafka ? 0 : isLarge ? 63 : 51 };
  const h = counts.y + counts.h + 5 - y;
  const error = { x, y: y + h + 3, w, h: !isKafka ? 0 : isLarge ? 45 : 30 };
  return { box: { x, y, w, h }, height: h + error.h, head, counts, error, menu: menuOver(head),
    slider: hasLoad ? slider : null };
}

/**
 * Places a group's parts in a box, which grows if it is too low. The controls are at its foot, and
 * the members share the rest.
 * @param {Cast} cast
 * @param {Needs} needs
 * @param {string} name "" for the consumers without a group
 * @param {Box} box
 */
function groupAt(cast, needs, name, { x, y, w, h: room }) {
  const isStrip = w > GROUP_WIDTH;
  const size = Math.min(cast.groups.get(name)?.length ?? 0, MAX_LISTED);
  const hasSlider = needs.hasRate && name !== "";
  const hasButtons = name === "" ? needs.hasAdd && [...cast.groups.keys()].every((each) => !each)
    : needs.hasAdd || needs.hasLeave;
  const isBeside = hasButtons && !hasSlider && w > 2 * GROUP_WIDTH; // the members, of the buttons
  const foot = TARGET * (isStrip ? Number(hasSlider || hasButtons && !isBeside)
    : Number(hasSlider) + Number(hasButtons));
  const head = !isStrip ? 30 : cast.groups.size > 1 ? 24 : 4;
  const hasTitle = head > 4;
  const hasMenu = needs.hasGroupMenu && size > 0;
  const ownWidth = w - (isBeside ? GROUP_WIDTH : 0);
  const listWidth = ownWidth - 20 - (hasMenu && !hasTitle ? ARROW_WIDTH : 0);
  const least = Math.max(isBeside ? TARGET - 2 : size > Number(needs.isCompact) ? 38 : 0,
    hasMenu ? TARGET - head - 2 : 0,
    THIN * (listWidth < TWO_COLUMNS ? size : Math.ceil(size / 2)));
  const h = Math.max(room, head + least + foot + 4);
  const inner = { x: x + 10, w: w - 20 };
  const buttons = { x: x + w - GROUP_WIDTH + 2, y: y + h - TARGET - 2, w: GROUP_WIDTH - 4,
    h: TARGET };
  const slider = { ...inner, y: y + h - foot - 2, h: TARGET,
    ...isStrip && hasButtons && { w: buttons.x - inner.x - 8 } };
  return { name, box: { x, y, w, h }, height: h, hasTitle,
    menu: hasMenu ? { x, y, w: ownWidth, h: h - foot - 2 } : null,
    list: { ...inner, y: y + head, w: listWidth, h: h - head - foot - 4 },
    slider: hasSlider ? slider : null, buttons: hasButtons ? buttons : null };
}

/**
 * Places items one under another.
 * @template {{ height: number }} Seat
 * @param {string[]} names
 * @param {number} top
 * @param {(name: string, y: number) => Seat} place
 */
function stack(names, top, place) {
  let height = 0;
  const seats = new Map(names.map((name) => {
    const seat = place(name, top + height);
    height += seat.height + GAP;
    return [name, seat];
  }));
  return { seats, height };
}

/**
 * Divides the width between the clients, their wires, the partitions' names and the brokers.
 * @param {Cast} cast
 * @param {boolean} hasGroups
 * @param {number} width
 * @param {number} faults
 */
function columnsOf(cast, hasGroups, width, faults) {
  const n = cast.brokers.length;
  const longest = Math.max(...cast.partitions.map((id) => measure(cast.labelOf(id), 12, 700)));
  const margin = width < 360 ? 4 : width < 800 ? 8 : 12;
  const tag = Math.min(clamp(longest + 22, 56, 110), width - 2 * margin - n * (TARGET + 3));
  const sides = [cast.sources.length > 0 ? PRODUCER_WIDTH : 0, hasGroups ? GROUP_WIDTH : 0];
  const [left = 0, right = 0] = sides;
  const wires = sides.filter(Boolean).length;
  const room = width - 2 * margin - tag;
  const between = room - left - right;
  if (between - wires * MIN_WIRE < n * MIN_COLUMN || width < 480) {
    return { isWide: false, margin, x: margin, tag, pitch: room / n, gap: 3 };
  }
  // The wires give way if that lets the faults stand side by side.
  const unfolded = faults * TARGET + GAP;
  const least = between - wires * MIN_WIRE >= n * unfolded ? unfolded : 0;
  const tight = (between + 2 * (margin - TIGHT.margin) - TIGHT.wires) / n;
  if (least === 0 && wires === 2 && tight - TIGHT.gap >= faults * TARGET) {
    return { isWide: true, margin: TIGHT.margin, x: TIGHT.margin + left + TIGHT.wires / 2, tag,
      pitch: tight, gap: TIGHT.gap };
  }
  const pitch = clamp(Math.max((between - wires * WIRE) / n, least), MIN_COLUMN, MAX_COLUMN);
  const wire = Math.min((between - n * pitch) / Math.max(wires, 1), MAX_WIRE);
  const outer = margin + (between - n * pitch - wires * wire) / 2;
  return { isWide: true, margin: outer, x: outer + (left && left + wire * 1.2 - 5), tag, pitch,
    gap: GAP };
}

/** @param {number} count of thin rows. A short last band needs some more room to be a target. */
const slackOf = (count) => Math.max(0, TARGET - THIN * (count % BAND || BAND));

/**
 * @param {Cast} cast
 * @param {Needs} needs
 * @param {number} width
 * @param {number} room the height to fill; 0 asks for the least
 */
export function arrange(cast, needs, width, room) {
  const { isKafka, isCompact, faults } = needs;
  const { brokers, partitions: { length: count } } = cast;
  const names = cast.groups.size === 0 && needs.hasAdd ? [""] : [...cast.groups.keys()];
  const { isWide, margin, x, tag, pitch, gap } = columnsOf(cast, names.length > 0, width, faults);
  const isThin = count > MAX_FULL_ROWS;
  const isFolded = faults > 0 && (!isWide || isThin || isCompact && count > 2
    || brokers.length > 4 || pitch - gap < faults * TARGET);
  const band = !needs.hasController ? 0 : isCompact && !needs.hasControllerMenu ? 36 : TARGET;
  const head = isFolded || !isCompact ? TARGET : 38;
  const foot = faults > 0 && !isFolded ? TARGET + 8 : 3;
  const caption = isThin || isWide && !isCompact ? 20 : 0;
  const row = isCompact && count > 1 ? 35 : TARGET + 3;
  const leastRows = isThin ? Math.max(count * THIN + slackOf(count), BAND * row + TARGET)
    : count * row;

  const across = { x: margin, w: width - 2 * margin };
  const form = !isWide ? "strip" : isCompact || cast.sources.length > 1 ? "small" : "large";
  const producersAt = (/** @type {number} */ top) => stack(cast.sources, top, (_, y) =>
    producerAt(needs, form, { ...across, y, ...isWide && { w: PRODUCER_WIDTH } }));
  const groupsAt = (/** @type {number} */ top, h = 0) => stack(names, top, (name, y) =>
    groupAt(cast, needs, name, { ...across, y, h,
      ...isWide && { x: width - margin - GROUP_WIDTH, w: GROUP_WIDTH } }));
  const [sending, reading] = [producersAt(0).height, groupsAt(0).height];
  const tagRoom = needs.hasCoordinator && band === 0 ? TAG_HEIGHT : 0;
  const above = tagRoom + (isWide ? 0 : sending + (band ? -GAP : 0));
  const fixed = above + band + head + foot + caption + (isWide ? 0 : reading) + 2 * GAP;
  const harm = needs.hasHarm ? HARM_HEIGHT : 0;
  const height = Math.max(room - harm, fixed + leastRows, Math.max(sending, reading) + 2 * GAP);
  const rows = clamp(count * (isThin ? 30 : 58), leastRows, height - fixed);
  const top = GAP + (height - fixed - rows) / 2;
  const card = { y: top + above + band, w: pitch - gap, h: head + rows + foot };
  const grid = { x, y: card.y + head, w: tag + brokers.length * pitch, h: rows };
  /** @type {(middle: number, size: number) => number} */
  const centred = (middle, size) => clamp(middle - (size - GAP) / 2, GAP, height - size);
  const tall = names.length === 1 ? card.h
    : groupsAt(0, ROOMY_GROUP).height + GAP <= height ? ROOMY_GROUP : 0;
  return {
    ...needs, width, height: height + harm, isWide, isThin, isFolded, grid, tag, head,
    rowGap: 7,
    harm: needs.hasHarm ? { ...across, y: height, h: harm } : null,
    portraits: /** @type {Map<string, Portrait>} */ (new Map()),
    cards: new Map(brokers.map((id, i) => [id, { ...card, x: x + tag + gap + i * pitch }])),
    controller: band === 0 ? null : { x: (x + tag + gap + rightOf(grid)) / 2 - 64,
      y: card.y - band + (band < TARGET ? 2 : 5), w: 128, h: band < TARGET ? 20 : 24 },
    caption: caption === 0 ? null : { ...grid, y: card.y + card.h + 3, h: caption },
    producers: producersAt(isWide
      ? centred(grid.y + rows / 2 + (isKafka ? 18 : 0), sending) : top).seats,
    groups: (isWide ? groupsAt(centred(card.y + card.h / 2, groupsAt(0, tall).height), tall)
      : groupsAt(card.y + card.h + caption + GAP)).seats,
  };
}

/**
 * Places the partitions' rows. An enlarged band takes the room of all, and its target then leads
 * back to them.
 * @param {Layout} layout
 * @param {string[]} partitions
 * @param {number | null} enlarged the index of a band
 */
export function rowsOf({ grid, tag, isThin, rowGap }, partitions, enlarged) {
  /** @type {(ids: string[], pitch: number, gap: number) => Map<string, Box>} */
  const place = (ids, pitch, gap) => new Map(ids.map((id, i) =>
    [id, { ...grid, y: grid.y + i * pitch, h: pitch - gap }]));
  /** @type {(ids: string[], pitch: number) => Map<string, Box>} */
  const placeFull = (ids, pitch) => place(ids, pitch, clamp(pitch - TARGET, 3, rowGap));
  const { length } = partitions;
  if (!isThin) return { rows: placeFull(partitions, grid.h / length), bands: [], back: null };
  const pitch = (grid.h - slackOf(length)) / length;
  const bands = Array.from({ length: Math.ceil(length / BAND) }, (_, i) => ({
    ids: partitions.slice(i * BAND, (i + 1) * BAND),
    box: { ...grid, y: grid.y + i * BAND * pitch,
      h: Math.min(BAND * pitch, grid.h - i * BAND * pitch) } }));
  const chosen = bands[enlarged ?? -1];
  if (!chosen) return { rows: place(partitions, pitch, 2), bands, back: null };
  return { rows: placeFull(chosen.ids, Math.min((grid.h - TARGET) / BAND, 58)), bands,
    back: { ...grid, y: grid.y + grid.h - TARGET, w: tag, h: TARGET } };
}

/**
 * Returns how many members stand side by side in a group's list.
 * @param {number} width of the list
 * @param {number} count of members
 */
export function memberColumns(width, count) {
  if (width < TWO_COLUMNS || count < 2) return 1;
  return count === 3 && width > 330 ? 3 : 2;
}

/**
 * Shares a group's list between its present members. If not all fit, `more` is the last place.
 * @param {Box} list
 * @param {string[]} members
 */
export function seatsIn(list, members) {
  const { length } = members;
  const columns = memberColumns(list.w, length);
  const lines = Math.min(Math.ceil(length / columns), Math.floor(list.h / THIN + 0.01));
  const [w, h] = [(list.w + 16) / columns, Math.min(list.h / lines, 64)];
  const boxOf = (/** @type {number} */ i) =>
    ({ x: list.x + i % columns * w, y: list.y + Math.floor(i / columns) * h, w: w - 16, h });
  const shown = length > lines * columns ? lines * columns - 1 : length;
  return { seats: new Map(members.slice(0, shown).map((id, i) => [id, boxOf(i)])),
    more: shown < length && { ...boxOf(shown), count: length - shown } };
}
