// What a playground's views amount to.

/** @import { ScriptSession } from "../session/session.js" */
/** @import { Source } from "../source/source.js" */

const STAGES = ["picture", "log", "cluster"];
const OF_RUN = [...STAGES, "script", "transcript", "expected", "batch"];

/** @param {Source} source */
export const hasStage = ({ views }) => STAGES.some((view) => views.includes(view));

/**
 * Reports whether any view shows the script's run. A sweep has a run of its own.
 * @param {Source} source
 */
export const showsRun = ({ views }) => OF_RUN.some((view) => views.includes(view));

/**
 * Reports whether the script is the author's, and is only drawn until the reader presses something.
 * @type {(source: Source, session: ScriptSession) => boolean}
 */
export const waitsForReader = ({ views }, { isGuided, isChanged }) =>
  isGuided || views.includes("expected") && !isChanged;

/**
 * Returns the steps of the shown run, unless it is only a preview.
 * @param {ScriptSession} session
 */
export const stepsRun = ({ verdict, shown }) => verdict && shown ? shown.steps : null;
