// Who appears in a recording, and which marks it needs. The layout depends on this, and never on
// the moment.

import { CLIENT_ICONS } from "./shapes.js";
import { SQUEEZE, fitAmong, measure } from "./text.js";

/** @import { StoryChange, StoryTables } from "../../embed/klog.mjs" */
/** @import { Event, Recording } from "../player/recording.js" */

/** @typedef {{ id: string, role: StoryTables["actors"]["role"], name: string }} Actor */

/** Ages are worth showing once the clock has moved this far. */
const AGES_FROM_MS = 3_600_000;
/** The tables whose rows call for a mark of their own. */
const MARKED = ["assignments", "commits", "windows", "lookups", "members", "held", "effects",
  "reads", "fetches", "controllers", "pendingCommits", "coordinators"];
/** The kinds of events that dropUnused asks about. */
const TELLING = ["create", "fetch", "delete", "roll", "append"];
/** @type {Actor} who sends, unless a script names a producer */
const DEFAULT_PRODUCER = { id: "producer:app", role: "producer", name: "app" };

/**
 * Returns the two lines of a record's cell: key and value, or only a name that is neither. A demo
 * may name a record by its sequence number.
 * @param {Partial<StoryTables["records"]>} record
 * @returns {[string, string]}
 */
export function partsOf({ key, value, sequence, name = "" }) {
  if (key && name.startsWith(`${key}=`)) return [key, name.slice(key.length + 1)];
  if (name === value) return [key ?? "", name];
  return name === `seq ${sequence}` ? ["seq", `${sequence}`] : ["", name];
}

/** @param {string} partition */
const topicOf = (partition) => partition.replace(/-\d+$/, "");

export class Cast {
  /**
   * @param {Recording} recording
   * @param {Recording[]} [peers] other runs of the story, for which the layout must have room too
   */
  constructor(recording, peers = []) {
    this.peers = [...peers];
    /** @type {Set<string>} the actors that only the peers have */
    this.absent = new Set();
    /** @type {Set<number>} the steps in which a broker recognises a retry */
    this.dedupSteps = new Set();
    /** the highest min bytes or max bytes of a fetch */
    this.fetchLimit = 0;
    /** of a group in one partition */
    this.highestLag = 0;
    /** @private */
    this.events = recording.events;
    /** @private how many of them it has read; -1 before the first time */
    this.count = -1;
    /** @private @type {Event[]} see TELLING */
    this.telling = [];
    /** @private @type {Set<string>} the partitions, used or not */
    this.created = new Set();
    /** @type {Map<string, Actor>} */
    this.actors = new Map();
    /** @type {string[]} */
    this.partitions = [];
    /** @private @type {Set<string>} the topics that a client ever writes or reads */
    this.busy = new Set();
    /** @type {Set<string>} tables, standings of copies, kinds of events, and the names below */
    this.uses = new Set();
    /** the highest log end */
    this.extent = 0;
    /** the most lines that the keys of one send need */
    this.chains = 0;
    /** @type {Set<string>} some of the keys and values, to size the cells */
    this.names = new Set();
    /** @type {Map<string, string[]>} who is ever in each group; "" has those without one */
    this.groups = new Map();
    /** @type {Map<string, Set<string>>} the groups that ever read each partition */
    this.read = new Map();
    /** @type {Set<string>} the producers that are ever transactional */
    this.transactional = new Set();
    /** @private @type {Set<string>} the members, while the changes are read */
    this.members = new Set();
    /** @private @type {Map<string, Event[]>} */
    this.byActor = new Map();
    /** @private @type {number[]} where a demo starts over */
    this.setups = [];
    /** @type {Set<string>} */
    this.topics = new Set();
    /** @type {string[]} */
    this.producers = [];
    /** @private @type {Set<string>} */
    this.deadLetterProducers = new Set();
    /** @type {string[]} the producers, without those that send a consumer's dead letters */
    this.sources = [];
    /** @type {string[]} */
    this.brokers = [];
    /** @type {string[]} */
    this.consumers = [];
    this.coordinator = "";
    /** @type {Map<string, string>} a consumer, and the producer that has the same name */
    this.applications = new Map();
    /** @type {string[]} in the order in which records flow */
    this.clients = [];
    // The peers come first, so that the order of the seats is the same in every run.
    for (const peer of peers) {
      peer.story.setup.forEach((change) => this.note(change));
      peer.events.forEach((event) => this.noteEvent(event));
    }
    this.absent = new Set(this.actors.keys());
    recording.story.setup.forEach((change) => this.note(change));
    this.catchUp();
  }

  /**
   * @private
   * @param {Event} event
   */
  noteEvent(event) {
    this.uses.add(event.kind);
    if (TELLING.includes(event.kind)) this.telling.push(event);
    event.changes.forEach((change) => this.note(change));
  }

  /** Reads the events that the recording has gained, and reports whether there were any. */
  catchUp() {
    const { events } = this;
    if (this.count === events.length) return false;
    if (this.actors.get(DEFAULT_PRODUCER.id) === DEFAULT_PRODUCER) {
      this.actors.delete(DEFAULT_PRODUCER.id);
    }
    for (const event of events.slice(Math.max(this.count, 0))) {
      this.noteEvent(event);
      if (event.kind === "setup") this.setups.push(event.index);
      if (event.kind === "duplicate") this.dedupSteps.add(event.step);
      for (const id of [event.from, event.to]) {
        if (id === null) continue;
        if (!this.byActor.has(id)) this.byActor.set(id, []);
        this.byActor.get(id)?.push(event);
      }
    }
    const elapsedMs = Number(events.at(-1)?.timeMs ?? 0) - Number(events[0]?.timeMs ?? 0);
    if (elapsedMs >= AGES_FROM_MS || this.uses.has("delete")) this.uses.add("ages");
    this.dropUnused(this.telling);
    this.topics = new Set(this.partitions.map(topicOf));
    this.sortActors();
    this.count = events.length;
    return true;
  }

  /** @private */
  sortActors() {
    if ([...this.actors.values()].every(({ role }) => role === "broker")) {
      this.actors.set(DEFAULT_PRODUCER.id, DEFAULT_PRODUCER);
    }
    const named = (/** @type {string} */ role) =>
      [...this.actors.values()].filter((actor) => actor.role === role).map(({ id }) => id);
    this.producers = named("producer");
    this.sources = this.producers.filter((id) => !this.deadLetterProducers.has(id));
    this.brokers = named("broker");
    this.consumers = named("consumer");
    this.coordinator = named("coordinator")[0] ?? "";
    const seated = [...this.groups.values()].flat();
    for (const id of this.consumers) if (!seated.includes(id)) this.enrol("", id);
    this.applications = new Map(this.consumers.flatMap((id) => this.producers
      .filter((other) => this.nameOf(other) === this.nameOf(id)).map((other) => [id, other])));
    const paired = [...this.applications].flat();
    const single = (/** @type {string[]} */ ids) => ids.filter((id) => !paired.includes(id));
    this.clients = [...single(this.producers), ...paired, ...single(this.consumers)];
  }

  /**
   * Forgets what the engine has but the story is not about.
   * @private
   * @param {Event[]} events
   */
  dropUnused(events) {
    const { uses, busy } = this;
    const ofKind = (/** @type {string[]} */ ...kinds) =>
      events.filter(({ kind }) => kinds.includes(kind));
    // The topic that every script starts with, if clients only use others.
    const wanted = new Set([...busy,
      ...ofKind("create", "fetch").flatMap(({ partitions }) => partitions.map(topicOf))]);
    this.partitions = [...this.created].filter((id) => busy.size === 0 || wanted.has(topicOf(id)));
    // The position of a consumer that gets all its records by single fetches.
    if (!["reads", "commits", "members"].some((name) => uses.has(name)) && ofKind("fetch")
      .some(({ to, records, error }) => (records.length > 0 || error)
        && this.groups.get("")?.includes(to ?? ""))) {
      uses.delete("assignments");
      this.read.clear();
    }
    // The empty segment that retention leaves of a log that had only one.
    const [deleted] = ofKind("delete");
    if (deleted && ofKind("roll").every(({ step }) => step === deleted.step)
      && ofKind("append").every(({ step }) => step < deleted.step)) uses.delete("segments");
  }

  /**
   * @private
   * @param {string} group
   * @param {string} actor
   */
  enrol(group, actor) {
    const actors = this.groups.get(group) ?? [];
    if (!actors.includes(actor)) this.groups.set(group, [...actors, actor]);
  }

  /**
   * @private
   * @param {StoryChange} change
   */
  note({ table, id, set }) {
    if (table === "members" && !set) this.members.delete(id);
    if (!set) return;
    if (MARKED.includes(table)) this.uses.add(table);
    if (table === "producers" || table === "actors" && set.isolation) this.uses.add("transactions");
    if (table === "placements") {
      this.chains = Math.max(this.chains, set.total ?? 0, set.keys?.[0]?.before ? 2 : 0);
    }
    if ((table === "records" || table === "assignments" || table === "lags") && set.partition) {
      this.busy.add(topicOf(set.partition));
    }
    if (table === "lags") this.highestLag = Math.max(this.highestLag, Number(set.lag ?? 0));
    if (table === "records" && set?.sentAgain) this.uses.add("duplicates");
    if (table === "producers") this.transactional.add(id);
    if (table === "senders" && set.sendsDeadLetters) this.deadLetterProducers.add(id);
    if (table === "assignments" && set.partition) {
      this.read.set(set.partition, new Set(this.read.get(set.partition)).add(set.group ?? ""));
    }
    if (table === "actors" && set.role) {
      this.absent.delete(id);
      this.actors.set(id, { id, role: set.role, name: set.name ?? "" });
    } else if (table === "partitions" && set.topic) {
      this.created.add(id);
    } else if (table === "members" && set.group) {
      this.members.add(id);
      this.enrol(set.group, id);
    } else if (table === "assignments" && set.actor && !this.members.has(set.actor)) {
      this.enrol("", set.actor);
    } else if (table === "replicas") {
      this.extent = Math.max(this.extent, Number(set.logEnd ?? 0));
      if (set.swap) this.uses.add("swap");
    } else if (table === "copies") {
      if (set.standing) this.uses.add(set.standing);
      if (set.duplicate) this.uses.add("duplicates");
    } else if (table === "segments" && Number(set.baseOffset) > 0) this.uses.add("segments");
    else if (table === "fetches" && (set.maxBytes !== null || Number(set.minBytes) > 1)) {
      this.uses.add("fetch-limits");
      this.fetchLimit = Math.max(this.fetchLimit, set.minBytes ?? 0, set.maxBytes ?? 0);
    } else if (table === "records" && !set.marker && this.names.size < 50) {
      for (const name of partsOf(set)) this.names.add(name);
    }
  }

  /** @param {string | null} id */
  nameOf(id) {
    return this.actors.get(id ?? "")?.name ?? "";
  }

  /**
   * Names a partition by as little as tells it from the others.
   * @param {string} partition
   */
  labelOf(partition) {
    const topic = topicOf(partition);
    return this.topics.size === 1 ? `P${partition.slice(topic.length + 1)}`
      : this.partitions.includes(`${topic}-1`) ? partition : topic;
  }

  /**
   * Shortens the name of an actor, group or partition for a label, so that no two read alike.
   * @param {string} name
   * @param {number} max
   */
  fit(name, max, size = 12) {
    if (measure(name, size, 700) <= max * SQUEEZE) return name;
    const peers = [[...this.actors.values()].map((actor) => actor.name), [...this.groups.keys()],
      this.partitions.map((id) => this.labelOf(id))].find((names) => names.includes(name));
    return fitAmong(name, peers ?? [], max, size, 700);
  }

  /**
   * Returns an actor's glyph: the author's for its name or for its group, or else that of its role.
   * @param {string} id
   * @param {Record<string, string>} icons
   */
  iconOf(id, icons) {
    const { name = "", role = "" } = this.actors.get(id) ?? {};
    const group = [...this.groups].find(([, actors]) => actors.includes(id))?.[0];
    return role !== "broker" && [name, group].map((key) => icons[key ?? ""])
      .find((icon) => CLIENT_ICONS.includes(icon ?? "")) || role;
  }

  /**
   * Returns the newest few events of an actor among the first count, the newest first, back to
   * the last setup.
   * @param {string} id
   * @param {number} count
   */
  recent(id, count, most = 12) {
    const events = this.byActor.get(id) ?? [];
    let [low, high] = [0, events.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((events[middle]?.index ?? 0) < count) low = middle + 1;
      else high = middle;
    }
    const setup = this.setups.findLast((index) => index < count) ?? -1;
    return events.slice(Math.max(low - most, 0), low).filter(({ index }) => index > setup)
      .reverse();
  }
}
