// What the stage shows after some events: the state's rows, sorted by where they are drawn.

import { Columns } from "./columns.js";
import { middleOf } from "./geometry.js";

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Recording, State } from "../player/recording.js" */
/** @import { Cast } from "./cast.js" */
/** @import { Copy } from "./columns.js" */
/** @import { Point } from "./geometry.js" */
/** @import { Layout, Row, Seat } from "./layout.js" */

/**
 * @typedef {object} Log
 * @property {Row} row
 * @property {string} id of the replica
 * @property {StoryTables["replicas"]} replica
 * @property {StoryTables["partitions"]} partition
 * @property {Map<number, Copy>} copies by offset
 * @property {number} stray how many bytes at the end of its files belong to no batch
 * @property {number} [cut] how many such bytes the current event has cut off
 */

/**
 * What the reader has chosen to look at; null leaves it to the event.
 * @typedef {object} Viewpoint
 * @property {number | null} page
 * @property {number | null} first
 * @property {string | null} copy
 * @property {string | null} partition
 * @property {boolean} isGuessing what comes next is an open question
 * @property {number | null} key the index of the event that a lesson points at
 * @property {boolean} isResting a step has ended, with that event in it or before a guess
 * @property {boolean} isOpening the events so far have only set the scene
 */

/** An event without records keeps the view of one at most this far back. */
const LOOK_BACK = 8;
/** The kinds of events that bring a consumer's position into view, if they have no records. */
const AT_POSITION = ["fetch", "seek", "offset-commit"];

/**
 * @param {State} state
 * @param {string} replica
 */
function strayOf({ segments, batches }, replica) {
  let bytes = 0;
  for (const segment of segments.values()) if (segment.replica === replica) bytes += segment.size;
  for (const batch of batches.values()) if (batch.replica === replica) bytes -= batch.size;
  return Math.max(bytes, 0);
}

export class Moment {
  /**
   * The state's tables are only valid until the next Moment of the recording is made.
   * @param {Recording} recording
   * @param {Cast} cast
   * @param {Layout} layout
   * @param {{ index: number, count: number }} at the current event, and how many have applied
   * @param {Viewpoint} viewpoint
   */
  constructor(recording, cast, layout, { index, count }, viewpoint) {
    const state = this.state = recording.stateAt(count);
    this.recording = recording;
    this.cast = cast;
    this.layout = layout;
    this.count = count;
    this.isGuessing = viewpoint.isGuessing;
    this.isOpening = viewpoint.isOpening;
    this.event = recording.events[index];
    // Only one of a demo's logs may be about them.
    const isUnnumbered = recording.isDemo && state.records.values().next().value?.sequence === null;
    /** whether sequence numbers and dedup windows matter now */
    this.showsSequences = !isUnnumbered
      && (cast.uses.has("sequences") || cast.dedupSteps.has(this.event?.step ?? -1));
    /** the event to mark, once it has happened */
    this.key = viewpoint.key !== null && viewpoint.key < count
      ? recording.events[viewpoint.key] : undefined;
    /** the event that is acted out: at rest the key event, in place of routine after it */
    this.shown = viewpoint.isResting && (this.event?.fate ?? "delivered") === "delivered"
      ? this.key : this.event;
    // At rest, the coordinator's "ok" would lie across the lines that show who reads what.
    const isInTheWay = viewpoint.isResting && layout.groups && cast.uses.has("lesson")
      && this.shown?.fate === "delivered" && !this.shown.error
      && [this.shown.from, this.shown.to].includes(cast.coordinator);
    if (this.isOpening || isInTheWay) this.shown = undefined;
    // The producer's card has its own wires to where a send went.
    if (layout.isPlain && this.shown !== this.event && this.shown?.kind === "produce"
      && this.shown.fate === "delivered") this.shown = undefined;
    const selected = state.copies.get(viewpoint.copy ?? "");
    const active = viewpoint.partition
      ?? state.replicas.get(selected?.replica ?? "")?.partition ?? this.key?.partitions[0]
      ?? recording.events.findLast((event) => event.index <= index && event.partitions.length > 0)
        ?.partitions[0] ?? "";

    const rows = layout.pageSize;
    this.page = viewpoint.page ?? Math.floor(Math.max(cast.partitions.indexOf(active), 0) / rows);
    const partitions = cast.partitions.slice(this.page * rows, (this.page + 1) * rows);
    /** @type {Map<string, Log>} by replica */
    const logs = new Map();
    for (const [id, replica] of state.replicas) {
      const row = layout.rows.find((each) =>
        each.broker === replica.actor && partitions[each.index] === replica.partition);
      const partition = state.partitions.get(replica.partition);
      if (row && partition) {
        logs.set(id, { row, id, replica, partition, copies: new Map(), stray: 0 });
      }
    }
    this.logs = [...logs.values()];
    /** the broker that the wires lead to */
    this.leader = this.logs[0]?.partition.leader ?? cast.brokers[0] ?? "";
    /** the consumer that was active last */
    this.reader = this.newest(cast.consumers);
    const leaders = this.logs.filter(({ row }) => row.broker === this.leader);
    /** the leader's log of the partition that was active last */
    this.log = leaders.find(({ replica }) => replica.partition === active) ?? leaders[0];
    const places = [...state.assignments.values()].filter(({ partition, position }) =>
      partition === this.log?.replica.partition && position !== null);
    /** where the reader is in that log, or else another consumer */
    this.place = places.find(({ actor }) => actor === this.reader) ?? places[0];

    /** @type {Map<string, Seat>} */
    this.seats = new Map(layout.seats(this).filter(([id]) => !cast.absent.has(id)));
    this.columns = this.fillLogs(viewpoint);
    const { from, to, fate } = this.shown ?? {};
    this.hasCoordinator = cast.coordinator !== ""
      && (layout.keepsCoordinator || [from, to].includes(cast.coordinator));
    /** the actor at which that event is now */
    this.active = to && count > index && fate !== "held" ? to : from;
  }

  /** Whether the logs and the reads have only what is in view. */
  get isExcerpt() {
    return false;
  }

  /**
   * Gives the logs their copies, and returns which are in view.
   * @param {Viewpoint} viewpoint
   * @returns {Columns}
   */
  fillLogs(viewpoint) {
    const { state, recording, cast, layout } = this;
    const index = this.event?.index ?? -1;
    // A demo's section opens on the end of its log, wherever the section before it has looked.
    const recent = this.isOpening && recording.isDemo ? []
      : recording.events.slice(Math.max(index - LOOK_BACK, 0), index + 1).reverse();
    const selected = state.copies.get(viewpoint.copy ?? "");
    for (const log of this.logs) {
      log.stray = strayOf(state, log.id);
      if (this.event?.kind !== "truncate") continue;
      log.cut = Math.max(strayOf(recording.stateAt(index), log.id) - log.stray, 0);
      recording.stateAt(this.count);
    }
    const records = new Set(this.key?.records.length ? this.key.records : recent.find((event) =>
      event.records.length > 0 && event.step === this.event?.step)?.records);
    // Of much work, the part that was done twice matters.
    const redone = this.key?.kind !== "process" ? []
      : [...state.reads.values()].filter((read) => read.repeated && records.has(read.record));
    const subjects = redone.length > 0 ? new Set(redone.map(({ record }) => record)) : records;
    const lookups = [...state.lookups.values()].flatMap(({ scanned }) => scanned);
    /** @type {number[]} */
    const focus = [];
    for (const [id, copy] of state.copies) {
      const isAbout = subjects.has(copy.record) || lookups.includes(copy.batch ?? "");
      if (this.put(id, copy, viewpoint) && isAbout) focus.push(Number(copy.offset));
    }
    if (focus.length === 0 && this.place && cast.uses.has("assignments")
      && recent.some(({ kind, step, from }) => step === this.event?.step
        && from === this.place?.actor && AT_POSITION.includes(kind))) {
      focus.push(Number(this.place.position) - 1);
    }
    return new Columns(layout, this.logs, { focus: selected ? [Number(selected.offset)] : focus,
      first: viewpoint.first, flagged: this.flaggedOffsets() });
  }

  /**
   * Returns the offsets that a committed offset or a position on a strip names, in these logs.
   * A log that fits the view needs none: it keeps its first record, and a flag beyond it says "›".
   * @protected
   */
  flaggedOffsets() {
    const { state: { commits, pendingCommits, assignments }, cast, layout, seats, logs } = this;
    if (!cast.uses.has("assignments") || cast.extent <= layout.slots) return [];
    const positions = [...assignments.values()].filter(({ actor }) => seats.get(actor)?.strips)
      .map(({ partition, position }) => ({ partition, offset: position ?? NaN }));
    return [...commits.values(), ...pendingCommits.values(), ...positions]
      .filter(({ partition }) => logs.some(({ replica }) => replica.partition === partition))
      .map(({ offset }) => Number(offset));
  }

  /**
   * Adds a copy to its log, and reports whether it shows. A lost one gives way to the record that
   * has taken its offset, unless it is selected.
   * @protected
   * @param {string} id
   * @param {StoryTables["copies"]} copy
   * @param {Viewpoint} viewpoint
   */
  put(id, copy, { copy: selected }) {
    const copies = this.logs.find((log) => log.id === copy.replica)?.copies;
    const rival = copies?.get(Number(copy.offset));
    const givesWay = rival && id !== selected
      && (rival.id === selected || rival.standing !== "lost" && copy.standing === "lost");
    if (!copies || givesWay) return false;
    copies.set(Number(copy.offset), { ...copy, id });
    return true;
  }

  /**
   * Returns the group in whose box a consumer stands; "" if it has none.
   * @param {string} id
   */
  groupOf(id) {
    const { groups } = this.cast;
    return this.state.members.get(id)?.group ?? (groups.get("")?.includes(id) ? ""
      : [...groups].find(([, actors]) => actors.includes(id))?.[0]);
  }

  /**
   * Returns the actor that took part in an event last; the first, if none has yet.
   * @param {string[]} actors
   */
  newest(actors) {
    return actors.reduce((best, id) => this.lastSeen(id) > this.lastSeen(best) ? id : best,
      actors[0] ?? "");
  }

  /**
   * Returns the index of an actor's last event so far, or -1.
   * @param {string} id
   */
  lastSeen(id) {
    return this.cast.recent(id, (this.event?.index ?? -1) + 1, 1)[0]?.index ?? -1;
  }

  /**
   * Seats clients in order. If there are too few seats, they share the last one.
   * @param {string[]} clients
   * @param {Seat[]} seats
   * @returns {[string, Seat][]}
   */
  share(clients, seats) {
    return seats.map((seat, i) => {
      const sharing = i === seats.length - 1 ? clients.slice(i) : clients.slice(i, i + 1);
      return [this.newest(sharing), { ...seat, others: sharing.length - 1 }];
    });
  }

  /**
   * Returns the outline of an actor; undefined for a client that has no seat now.
   * @param {string} id
   */
  boxOf(id) {
    const { layout, seats, cast } = this;
    return id === cast.coordinator ? layout.coordinator
      : seats.get(id)?.box ?? layout.cards.get(id);
  }

  /**
   * Returns the path from one actor to another; null if either is not on the stage.
   * @param {string} from
   * @param {string} to
   * @param {string} [partition]
   * @returns {Point[] | null}
   */
  route(from, to, partition) {
    const { layout, seats, cast, logs, leader } = this;
    const seat = seats.get(from);
    if (!seat && seats.has(to)) return this.route(to, from, partition)?.reverse() ?? null;
    const [start, end] = [this.boxOf(from), this.boxOf(to)];
    if (!start || !end || from === to) return null;
    if (!seat) return layout.route(start, end, layout.cards.get(leader));
    if (to === cast.coordinator) return seat.toCoordinator(end);
    const log = !layout.isCluster
      && logs.find(({ replica }) => layout.pageSize === 1 || replica.partition === partition);
    return seat.toBroker(end, middleOf(log ? log.row : end));
  }

  /**
   * Returns the broker that an actor takes for the leader. In Kafka mode a client can be wrong.
   * @param {string} id
   */
  leaderFor(id) {
    return [...this.state.routes.values()].find(({ actor, partition }) =>
      actor === id && partition === this.log?.replica.partition)?.leader ?? this.leader;
  }

  /**
   * @param {string} from
   * @param {string} end
   */
  wire(from, end) {
    const to = end === this.leader ? this.leaderFor(from) : end;
    const isDown = this.state.actors.get(to)?.up === false
      || to === this.leader && this.log?.partition.leaderless === true;
    return { name: `${from} ${to}`, path: this.route(from, to), isDown };
  }

  /**
   * Returns the box of the cell in a slot of a row.
   * @param {Pick<Row, "y" | "h">} row
   * @param {number} slot
   */
  cellBox({ y, h }, slot) {
    const { start, pitch } = this.layout;
    const gap = pitch < 48 ? 2 : pitch < 60 ? 4 : 6;
    return { x: start + slot * pitch + gap / 2, y, w: pitch - gap, h };
  }
}
