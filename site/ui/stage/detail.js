// Which of Kafka's inner workings the stage draws. A lesson shows only those that its story is
// about, because the reader may not have met the others.

/** @import { Recording } from "../player/recording.js" */
/** @import { Cast } from "./cast.js" */

/** The kinds of events whose outcome depends on what is on disk. */
const ABOUT_DISK = ["damage", "wipe"];

/**
 * Reports whether a step appends and does not fsync, so that the reader sees the page cache.
 * @param {Recording} recording
 */
const leavesCached = ({ story }) => story.steps.some((events) =>
  events.findLast(({ kind }) => kind === "append" || kind === "fsync")?.kind === "append");

/**
 * Adds "disk" (the bar and the page cache), "watermark", "sequences", "lag", "generation" and
 * "epochs" to what a cast uses, and "lesson" for the arrangers.
 * @param {Cast} cast
 * @param {Recording} recording
 * @param {boolean} isSimplified
 */
export function chooseDetail({ uses, brokers }, recording, isSimplified) {
  const isKafkaMode = uses.has("controllers");
  // Among brokers that fsync every write, a power cut that spares one is a story about leaders.
  const hasPowerCut = uses.has("crash") && (isKafkaMode || brokers.every((id) =>
    recording.events.some(({ kind, from }) => kind === "crash" && from === id)));
  const hasDisk = !isSimplified || recording.isDemo || hasPowerCut
    || ABOUT_DISK.some((kind) => uses.has(kind))
    || !isKafkaMode && leavesCached(recording);
  if (hasDisk) uses.add("disk");
  if (hasDisk || brokers.length > 1 || uses.has("transactions")) uses.add("watermark");
  // In step mode a script asks for sequence numbers. In Kafka mode they are the default.
  if (!isKafkaMode || uses.has("refuse")) uses.add("sequences");
  // A group's story is about its progress, about how it shares the work, or about its protocol.
  const isAboutProgress = uses.has("commits") && !uses.has("revoke");
  const isAboutProtocol = !uses.has("process") || uses.has("evict");
  if (!isSimplified || isKafkaMode || isAboutProgress) uses.add("lag");
  if (!isSimplified || isAboutProtocol) uses.add("generation");
  if (!isSimplified || uses.has("fence") || uses.has("held")) uses.add("epochs");
  if (isSimplified) uses.add("lesson");
}
