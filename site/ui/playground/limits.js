// The engine's limits on a script, for refusing a link before the editor lays out its text, which
// can take half a minute. They are MaxScriptBytes and MaxCommands in engine/internal/syntax.

const MAX_BYTES = 2 ** 20;
const MAX_COMMANDS = 10_000;

/** A line that begins with a letter is a command or an error. Other lines are not counted. */
const LINE_WITH_LETTER = /(^|\n)[ \t]*[a-z]/gi;

/**
 * Reports whether the engine is certain to refuse a script for its size.
 * @param {string} script
 */
export function exceedsScriptLimits(script) {
  return new TextEncoder().encode(script).length > MAX_BYTES
    || (script.match(LINE_WITH_LETTER)?.length ?? 0) > MAX_COMMANDS;
}
