// A session's script and its history.

/**
 * Where the reader's script is kept. The author's own is kept as null.
 * @typedef {Pick<import("../saved/script.js").SavedScript,
 *   "text" | "others" | "save" | "replace">} ScriptStore
 */
/**
 * What Undo returns to.
 * @typedef {object} Earlier
 * @property {string} script
 * @property {boolean} wasReplaced a different script took its place, and not an edit of it
 * @property {boolean} wasTypedOver the reader changed it in the editor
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

/**
 * Reports whether one script has all the lines of another, in their order.
 * @type {(whole: string, part: string) => boolean}
 */
function hasLinesOf(whole, part) {
  const wanted = part.trimEnd().split("\n");
  let found = 0;
  for (const line of whole.split("\n")) {
    if (line === wanted[found]) found++;
  }
  return found === wanted.length;
}

export class Draft {
  #original;
  #script;
  #isGuided;
  /** The next script to be saved is no edit of the saved one, which must then be set aside. */
  #isDetached = false;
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
    this.detach();
  }

  /** Has the next save set the saved script aside. */
  detach() {
    this.#isDetached = true;
  }

  /**
   * Has an Undo set the present script aside, unless its lines stay within reach. So a row of
   * Undos keeps only the longest.
   * @param {string} next what the Undo leaves
   */
  detachIfLosingLines(next) {
    const script = this.#script;
    const others = this.#store?.others.filter((other) => other !== script) ?? [];
    if (![next, ...others].some((kept) => hasLinesOf(kept, script))) this.detach();
  }

  /**
   * Makes a script the reader's.
   * @param {string} script
   * @param {string | null} saved what to keep in the store
   */
  save(script, saved = script === this.#original ? null : script) {
    if (this.#isDetached) this.#store?.replace(saved);
    else this.#store?.save(saved);
    this.#script = script;
    this.#isGuided = false;
    this.#isDetached = false;
    this.#onSave();
  }

  /**
   * Lets Undo return to the present script.
   * @param {number} step at the playhead
   * @param {Partial<Pick<Earlier, "rewind" | "wasReplaced" | "wasTypedOver">>} [how]
   */
  remember(step, { rewind, wasReplaced = false, wasTypedOver = false } = {}) {
    const earlier = { script: this.#script, wasReplaced, wasTypedOver };
    const guided = { step, saved: this.#store?.text ?? null };
    this.#history.push(this.#isGuided ? { ...earlier, guided } : { ...earlier, rewind });
  }

  /** Goes back to the last script that was remembered, and returns the step to show. */
  undo() {
    const { script = this.#script, wasReplaced, wasTypedOver, guided, rewind } =
      this.#history.pop() ?? {};
    rewind?.();
    if (wasReplaced) this.detach();
    if (wasTypedOver) this.detachIfLosingLines(script);
    this.save(script, guided?.saved);
    if (guided) this.show(script, true);
    return guided?.step ?? Infinity;
  }
}
