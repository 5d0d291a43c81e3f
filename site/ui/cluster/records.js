// The stage as the cluster view has it: with the producer's buffer, and quick under load.

import { Stage } from "../stage/stage.js";
import { bufferView } from "./buffer.js";
import { LongMoment } from "./long-moment.js";

/** Up to this many offsets, reading all of a log takes no time to speak of. */
const SHORT_LOG = 200;

export class Records extends Stage {
  /**
   * @override
   * @type {Stage["adapt"]}
   */
  adapt(cast) {
    const { uses, brokers } = cast;
    const isKafkaMode = uses.has("controllers");
    if (isKafkaMode || brokers.length > 1) uses.add("overview"); // which chooses the partition
    if (!isKafkaMode) return;
    // Its frame looks like a batch, so it only appears where a retry needs it.
    if (!uses.has("duplicate")) uses.delete("windows");
    // A few sends to several brokers are a story about the brokers, which need the room.
    // So is a lesson with a group a story about that.
    const isAboutGroup = uses.has("lesson") && uses.has("members");
    if (brokers.length === 1 && !isAboutGroup || uses.has("load")) uses.add("buffer-panel");
    // The overview has the group. Here its committed offsets are enough.
    if (brokers.length > 1 && uses.has("load")) {
      uses.delete("members");
      Object.assign(cast, { consumers: [], coordinator: "" });
    }
  }

  /**
   * @override
   * @type {Stage["momentFor"]}
   */
  momentFor(cast) {
    const { uses, extent } = cast;
    return uses.has("load") || uses.has("controllers") && extent > SHORT_LOG ? LongMoment
      : super.momentFor(cast);
  }

  /**
   * @override
   * @type {Stage["panelView"]}
   */
  panelView(moment) {
    const { cast: { uses }, layout: { panel, buffer }, state } = moment;
    if (buffer) return bufferView(this.t, moment, buffer);
    return panel && uses.has("buffer-panel") && !uses.has("lag-pile") && state.lookups.size === 0
      ? bufferView(this.t, moment, panel) : super.panelView(moment);
  }
}
