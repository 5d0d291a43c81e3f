// The messages on the stage: the one that travels, those that wait, and the last one dropped.

import { h } from "../base/dom.js";
import { along, around, between, distance, ease, grow, overlap, resample } from "./geometry.js";
import { ARRIVES, chip, chipForms, chipHeight, chipOf, chipWidth, fitChip } from "./marks.js";
import { spriteImage, spriteView } from "./motion.js";
import { part, reuse } from "./parts.js";
import { arrow, line } from "./shapes.js";
import { measure } from "./text.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Event } from "../player/recording.js" */
/** @import { Translate } from "../types.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Chip } from "./marks.js" */
/** @import { Moment } from "./moment.js" */

/** A chip's label is shortened through these widths until it can go all the way. */
const WIDTHS = [170, 130, 104, 88, 78, 64, 48];
/** How near a chip must get to the actors at both ends. */
const REACH = 22;
/** A dropped message lies there for at most this many events. */
const WRECK_EVENTS = 30;

/** @type {Partial<Record<Chip["kind"], string>>} */
const ARROWS = { ok: "same", error: "differs" };

/**
 * Returns the boxes that no chip may cover.
 * @param {Moment} moment
 */
function solidsOf({ layout, seats, cast, hasCoordinator }) {
  return [...layout.solids, layout.legend, layout.outside, hasCoordinator && layout.coordinator,
    ...[...seats].flatMap(([id, { box, caption, face, others = 0 }]) => {
      if (!caption || face || layout.isNarrow) return [box, caption];
      const w = Math.min(measure(cast.nameOf(id), 15, 700) + (others && 30), caption.w);
      return [box, { ...caption, x: box.x + box.w / 2 - w / 2, w },
        { ...caption, y: caption.y + 17, h: caption.h - 17 }];
    }),
  ].flatMap((box) => box || []);
}

/**
 * Returns the last message that was dropped, until other records are sent. One that cannot fall
 * off its wire would lie in the way of all others, so it goes with its event.
 * @param {Moment} moment
 */
function lastDropped({ recording, event, shown, layout, isOpening }) {
  if (shown?.fate === "dropped") return shown;
  if (layout.fall === 0 || isOpening) return undefined;
  const end = (event?.index ?? -1) + 1;
  const recent = recording.events.slice(Math.max(end - WRECK_EVENTS, 0), end);
  const dropped = recent.findLast(({ fate }) => fate === "dropped");
  return recent.some(({ index, kind, request, records }) => dropped && index > dropped.index
    && (kind === "setup" || kind === "send" || kind === "produce" && request === null
      && records[0] !== dropped.records[0])) ? undefined : dropped;
}

/**
 * Says what was dropped. Once a retry has been answered, the whole form says which attempt it was.
 * @param {Translate} t
 * @param {Moment} moment
 * @param {Event} dropped
 */
function droppedWords(t, { recording, count }, dropped) {
  const isRequest = dropped.request === null;
  const short = t(isRequest ? "stage.dropped.request" : "stage.dropped", dropped);
  if (dropped.kind !== "produce") return { whole: short, short };
  const related = recording.events.filter(({ index, kind, records }) =>
    index < count && kind === "produce" && records[0] === dropped.records[0]);
  const isAnswered = related.some(({ index, request, fate }) =>
    index > dropped.index && request !== null && fate === "delivered");
  if (!isAnswered) return { whole: short, short };
  const isFirst = related[0]?.id === (dropped.request ?? dropped.id);
  const label = isRequest ? "request" : dropped.label;
  return { whole: t(isFirst ? "stage.dropped.first" : "stage.dropped.earlier", { label }), short };
}

export class Messages {
  /**
   * @param {Translate} t
   * @param {Moment} moment
   */
  constructor(t, moment) {
    const { shown: event, layout, state } = moment;
    this.moment = moment;
    this.size = layout.isCompact || layout.isNarrow && layout.isCluster ? 12 : 13;
    this.widths = [...WIDTHS, ...layout.clearance ? [layout.clearance] : []].sort((a, b) => b - a);
    /** what is in the way of the next chip */
    this.solids = solidsOf(moment);
    const hanging = this.hanging(t);
    this.flight = event?.to ? this.plan(event) : null;
    const isDropping = event?.fate === "dropped";
    /** @type {Map<number, Box>} where messages come to rest, by the index of their events */
    this.chips = new Map();
    if (event && this.flight && !isDropping && event.fate !== "held") {
      const box = this.box(this.flight.spec, along(this.flight.track, 1), this.size);
      this.solids.push(box);
      this.chips.set(event.index, box);
    }

    const dropped = lastDropped(moment);
    // Nobody waits for the answer to a late request. What matters is whether it was refused.
    const isRefusal = moment.cast.uses.has("transactions") && dropped?.error;
    const words = dropped && !isRefusal ? droppedWords(t, moment, dropped) : null;
    const wreck = dropped && this.park(dropped.from ?? "", dropped.to ?? "", {
      kind: isRefusal ? "error" : "dropped",
      label: words?.whole ?? dropped.label,
    }, layout.fall, layout.isNarrow ? 12 : this.size, words?.short);
    if (wreck) this.chips.set(dropped.index, this.box(wreck.spec, wreck.at, wreck.size, 2));
    /** where the current message falls */
    this.fall = isDropping && wreck || null;
    const waiting = [...state.waiting.values()].findLast(({ from, to }) => moment.seats.has(from)
      && to !== moment.cast.coordinator // a member's tile shows that
      && from !== event?.to && (from !== event?.from || event.to === null));
    const what = state.records.get(waiting?.records[0] ?? "")?.name ?? "fetch";
    const label = waiting?.unfinished ? t("stage.unfinished") : t("stage.waits", { what });
    const parked = waiting && this.park(waiting.from, waiting.to, { kind: "waiting", label }, 0,
      this.size);
    if (parked && moment.key?.kind === "park") {
      this.chips.set(moment.key.index, this.box(parked.spec, parked.at, parked.size));
    }
    this.resting = [wreck && !isDropping && wreckView(wreck),
      parked && chip(parked.spec, ...parked.at, parked.size), hanging];
  }

  /**
   * Draws the oldest request that the network holds back, on a string under its line. One that is
   * being delivered has left.
   * @private
   * @param {Translate} t
   */
  hanging(t) {
    const { state, layout: { hanger, confine }, event } = this.moment;
    const changed = event?.changes.filter(({ table, set }) => table === "held" && !set);
    const held = [...state.held].filter(([id]) => !changed?.some((each) => each.id === id));
    const [, first] = held[0] ?? [];
    if (!hanger || !first) return null;
    const [x, y] = hanger[1];
    const more = held.length > 1 ? ` +${held.length - 1}` : "";
    const spec = fitChip({ kind: "held", label: t("stage.held", first) + more }, 1.9 * x + 60, 12);
    const at = confine([x, y], chipWidth(spec, 12));
    this.solids.push(this.box(spec, at, 12));
    return h("g", { "data-held": held.length }, line(hanger, "differs"),
      chip(spec, ...at, 12));
  }

  /**
   * @private
   * @param {Chip} spec
   * @param {Point} at
   * @param {number} size
   */
  box(spec, at, size, margin = 0) {
    return around(at, chipWidth(spec, size) + 2 * margin,
      chipHeight(size, spec.below) + Math.min(margin, 2));
  }

  /**
   * Returns where a chip is when it passes a point of its wire. On a wide stage it steps towards
   * the middle to get past the clients' names.
   * @private
   * @param {Point} point
   * @param {number} across the size of the chip with its margin
   * @param {number} down
   * @param {number} margin
   */
  pass(point, across, down, margin) {
    const { area, isNarrow, confine } = this.moment.layout;
    const at = confine(point, across - 2 * margin);
    for (const solid of isNarrow ? [] : this.solids) {
      const box = around(at, across, down);
      if (!overlap(box, solid)) continue;
      if (solid.x + solid.w < area.x) at[0] = solid.x + solid.w + box.w / 2 + 0.1;
      else if (solid.x > area.x + area.w) at[0] = solid.x - box.w / 2 - 0.1;
    }
    return at;
  }

  /**
   * Returns a message's wire, and the part of it on which its chip is clear of everything.
   * @private
   * @param {Event} event
   */
  plan(event) {
    const { moment, size, solids } = this;
    const [from, to] = [event.from ?? "", event.to ?? ""];
    const { partitions } = event;
    const path = moment.route(from, to,
      partitions.length === 1 || event.kind !== "produce" ? partitions[0] : undefined);
    if (!path) return null;
    const whole = chipOf(event, moment.recording, true);
    const widest = fitChip(whole, WIDTHS[0] ?? 0, size);
    const flight = moment.layout.flight?.(event, path, chipWidth(widest, size));
    if (flight) return { spec: widest, ...flight };
    const { seats, cast, layout } = moment;
    const coordinator = [from, to].includes(cast.coordinator) ? layout.coordinator : null;
    const track = (seats.get(from) ?? seats.get(to))?.track?.(chipWidth(widest, size), coordinator);
    if (track) return { spec: widest, path, track: seats.has(from) ? track : track.reverse() };
    const ends = [from, to].flatMap((id) => moment.boxOf(id) ?? []);
    return reuse(layout, `flight ${from} ${to}`, [whole, path, [...solids]],
      () => this.search(whole, path, ends));
  }

  /**
   * Shortens a chip until it can travel from near one end of its wire to near the other.
   * @private
   * @param {Chip} whole
   * @param {Point[]} path
   * @param {Box[]} ends
   */
  search(whole, path, ends) {
    const { size, solids } = this;
    const points = resample(path, 4);
    const lettersOf = (/** @type {Chip} */ { label, below = "" }) => (label + below).length;
    const forms = this.widths.flatMap((max) => chipForms(whole, max, size))
      .sort((a, b) => lettersOf(b) - lettersOf(a));
    for (const spec of forms) {
      for (const margin of [10, 2]) {
        const { w: across, h: down } = this.box(spec, [0, 0], size, margin);
        const centres = points.map((point) => this.pass(point, across, down, margin));
        const isFree = centres.map((at) => around(at, across, down))
          .map((box) => !solids.some((solid) => overlap(box, solid)));
        const [first, last] = [isFree.indexOf(true), isFree.lastIndexOf(true)];
        const track = centres.slice(first, last + 1);
        const { w, h: height } = grow(this.box(spec, [0, 0], size), REACH);
        const isNear = first >= 0
          && ends.every((end, i) => overlap(end, around(along(track, i), w, height)));
        if (isNear && isFree.slice(first, last).every(Boolean)) return { spec, path, track };
      }
    }
    return { spec: forms.at(-1) ?? whole, path, track: [along(path, 0.5)] };
  }

  /**
   * Finds a free place for a chip on or below the wire between two actors, about half way.
   * @private
   * @param {string} from
   * @param {string} to
   * @param {Chip} whole
   * @param {number} below
   * @param {number} size
   * @param {string} [short] replaces a label that would be cut
   */
  park(from, to, whole, below, size, short = whole.label) {
    const { moment } = this;
    const { layout } = moment;
    const path = moment.route(from, to);
    if (!path) return null;
    const seat = moment.seats.get(from) ?? moment.seats.get(to);
    const half = seat?.rest ?? along(path, 0.5);
    const points = [half, ...resample(path, 6), ...resample(layout.parking ?? [], 6)]
      .sort((a, b) => distance(a, half) - distance(b, half));
    for (const max of this.widths.slice(0, -1)) {
      const fits = fitChip(whole, max, size).label === whole.label;
      const brief = fits ? whole : { ...whole, label: short };
      const [spec = brief] = chipForms(brief, max, size);
      for (const drop of layout.fall === 0 ? [0] : [below, below + 8, 0, -30]) {
        const at = points.map(([x, y]) => layout.confine([x, y + drop], chipWidth(spec, size)))
          .find((each) => !this.solids.some((box) => overlap(this.box(spec, each, size, 2), box)));
        if (!at) continue;
        this.solids.push(this.box(spec, at, size, 2));
        return { spec, size, at, half };
      }
    }
    return null;
  }

  /**
   * Draws the current message, part of the way through its event. Its chip is apart while it
   * travels, in a layer that the browser moves without painting the stage again.
   * @param {number} progress from 0 to 1
   * @returns {{ still?: Child, flying?: Child }}
   */
  view(progress) {
    const { flight, fall, size, moment: { shown: event, layout } } = this;
    if (!flight || !event) return {};
    const { spec, path, track } = flight;
    const props = { "data-message": event.id };
    const isDropped = event.fate === "dropped";
    const gaps = isDropped ? track.map((at) => distance(at, fall?.half ?? along(path, 0.5))) : [];
    const way = isDropped ? track.slice(0, gaps.indexOf(Math.min(...gaps)) + 1) : track;
    const at = along(way, ease(Math.min(progress / ARRIVES, 1)));
    const isHeld = event.fate === "held";
    if (isHeld && progress >= ARRIVES) return {}; // it hangs, like those before it
    const wire = !isDropped && !isHeld
      && part(layout, "arrow", arrow, path, ARROWS[spec.kind] ?? "indigo", 2.5);
    if (progress === 1) {
      const landed = isDropped ? fall && wreckView(fall) : chip(spec, ...at, size);
      return { still: h("g", props, wire, landed) };
    }
    const still = h("g", props, wire);
    if (fall && progress >= ARRIVES) {
      const image = reuse(layout, "wreck", [fall], () => spriteImage(wreckView(fall), fall.at));
      const fallen = ease((progress - ARRIVES) / (1 - ARRIVES));
      return { still, flying: spriteView(image, between(at, fall.at, fallen), props) };
    }
    const image = reuse(layout, "chip", [spec], () => spriteImage(chip(spec, 0, 0, size)));
    return { still, flying: spriteView(image, at, props) };
  }
}

/** @param {{ spec: Chip, size: number, at: Point }} wreck */
const wreckView = ({ spec, size, at: [x, y] }) =>
  h("g", { transform: `rotate(-5 ${x} ${y})` }, chip(spec, x, y, size));
