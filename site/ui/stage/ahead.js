// Looks at the event that comes next, so that a drawing can pose a guess.

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Event } from "../player/recording.js" */
/** @import { Moment } from "./moment.js" */

/** The events with which a client starts. */
const PRELUDE = ["start", "init-producer-id", "offset-fetch", "seek"];

/**
 * Returns the row that an event sets in a table whose changes are whole rows.
 * @template {"placements" | "fetches" | "lookups"} Table
 * @param {Event | undefined} event
 * @param {Table} name
 */
export const rowSetBy = (event, name) => /** @type {StoryTables[Table] | undefined} */ (
  event?.changes.find(({ table, set }) => table === name && set)?.set);

/** @param {Moment} moment */
export const nextEvent = ({ recording, count }) =>
  recording.events.find(({ index, kind }) => index >= count && !PRELUDE.includes(kind));
