// A session's script and its history.

/**
 * Where the reader's script is kept. The author's own is kept as null.
 * @typedef {{ readonly text: string | null, save(script: string | null): void }} ScriptStore
 */
/**
 * What Undo returns to.
 * @typedef {object} Earlier
 * @property {string} script
 * @property {{ step: number, saved: string | null }} [guided] for a guide's script: the playhead,
 *   and the reader's own script
 * @property {(() => void) | undefined} [rewind] shows that state again, ahead of the replay
 */

/**
 * Makes a script from elsewhere begin with a lesson's setup, without repeating its lines.
 * @param {string} setup
 * @param {string} script
 */
export function withSetup(setup, script) {
  if (script.startsWith(setup)) return script;
  const fixed = setup.split("\n").slice(0, -1);
  return setup + script.split("\n").filter((line) => {
    const index = fixed.indexOf(line);
    if (index >= 0) fixed.splice(index, 1);
    return index < 0;
  }).join("\n");
}

export class Draft {
  #original;
  #script;
  #isGuided;
  #store;
  #onSave;
  /** @type {Earlier[]} */
  #history = [];

  /**
   * @param {{ original: string, script: string, isGuided: boolean }} start original: the author's
   * @param {ScriptStore | undefined} store
   * @param {() => void} onSave
   */
  constructor({ original, script, isGuided }, store, onSave) {
    this.#original = original;
    this.#script = script;
    this.#isGuided = isGuided;
    this.#store = store;
    this.#onSave = onSave;
  }

  get script() {
    return this.#script;
  }

  get isGuided() {
    return this.#isGuided;
  }

  get hasHistory() {
    return this.#history.length > 0;
  }

  /**
   * Changes the script, and leaves the saved one as it is.
   * @type {(script: string, isGuided: boolean) => void}
   */
  show(script, isGuided) {
    this.#script = script;
    this.#isGuided = isGuided;
  }

  /**
   * Makes a script the reader's.
   * @param {string} script
   * @param {string | null} saved what to keep in the store
   */
  save(script, saved = script === this.#original ? null : script) {
    this.show(script, false);
    this.#store?.save(saved);
    this.#onSave();
  }

  /**
   * Lets Undo return to the present script.
   * @param {number} step at the playhead
   * @param {Earlier["rewind"]} [rewind]
   */
  remember(step, rewind) {
    const script = this.#script;
    const guided = { step, saved: this.#store?.text ?? null };
    this.#history.push(this.#isGuided ? { script, guided } : { script, rewind });
  }

  /** Goes back to the last script that was remembered, and returns the step to show. */
  undo() {
    const { script, guided, rewind } = this.#history.pop() ?? { script: this.#script };
    rewind?.();
    this.save(script, guided?.saved);
    this.#isGuided = guided !== undefined;
    return guided?.step ?? Infinity;
  }
}
