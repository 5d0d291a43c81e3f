// A copy of a file with the reader's flips and cut, which can be undone one by one.

export class DamagedFile {
  /** @type {({ flip: number } | { cut: number })[]} */
  #edits = [];

  /** @param {Uint8Array} original it is never changed */
  constructor(original) {
    this.original = original;
    /** The file as it is shown, checked and downloaded. Each edit makes a new array. */
    this.bytes = original;
  }

  get canUndo() {
    return this.#edits.length > 0;
  }

  /**
   * Flips a byte's lowest bit, as a scenario's `flip` does.
   * @param {number} pos
   */
  flip(pos) {
    this.#edits.push({ flip: pos });
    this.#apply();
  }

  /**
   * Sets the file's size. Cuts in a row are one edit, since a drag makes many.
   * @param {number} size
   */
  cut(size) {
    if ("cut" in (this.#edits.at(-1) ?? {})) this.#edits.pop();
    if (size !== this.#size()) this.#edits.push({ cut: size });
    this.#apply();
  }

  undo() {
    this.#edits.pop();
    this.#apply();
  }

  /** @param {number} pos */
  isFlipped(pos) {
    return pos < this.bytes.length && this.bytes[pos] !== this.original[pos];
  }

  #size() {
    return this.#edits.reduce((size, edit) => "cut" in edit ? edit.cut : size,
      this.original.length);
  }

  #apply() {
    // Not slice(), which shares the memory of a Buffer.
    const bytes = new Uint8Array(this.original.subarray(0, this.#size()));
    for (const edit of this.#edits) {
      if ("flip" in edit && edit.flip < bytes.length) {
        bytes[edit.flip] = (bytes[edit.flip] ?? 0) ^ 1;
      }
    }
    this.bytes = bytes;
  }
}
