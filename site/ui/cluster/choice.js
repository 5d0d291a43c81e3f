// Which picture the cluster view shows: the overview, or the records of one partition.

/** @import { Recording } from "../player/recording.js" */

/** @typedef {{ partitions: Set<string>, isReplicated: boolean }} Shape */

/** @type {(recording: Recording) => Shape} */
export function shapeOf(recording) {
  const { partitions, replicas } = recording.stateAt(Infinity);
  return { partitions: new Set(partitions.keys()), isReplicated: replicas.size > partitions.size };
}

/**
 * @param {Shape} shape
 * @param {{ isTimed: boolean, hasAxis: boolean, opened: string }} view opened is a partition,
 *   "overview", or "" for the story's default
 */
export function choosePicture({ partitions, isReplicated }, { isTimed, hasAxis, opened }) {
  const opensOnOverview = hasAxis || partitions.size > 1 && (isTimed || isReplicated);
  const partition = partitions.has(opened) ? opened : null;
  return { opensOnOverview, partition,
    showsOverview: opened === "overview" || !partition && opensOnOverview };
}
