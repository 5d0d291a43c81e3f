// Decodes the .lzma files that scripts/site/pack/archive/lzma writes, while they arrive. Browsers
// can only inflate, and gzip leaves a wasm module half as large again.
//
// Source: the LZMA specification (lzma-specification.txt in the LZMA SDK).

/** The first byte of a file: lc=3, lp=0, pb=2, the format's usual parameters. */
const PROPERTIES = 0x5d;
/** The properties, the dictionary's size, the output's size, and a zero. */
const HEADER_BYTES = 14;
/** No packet takes more input than this. */
const MAX_PACKET_BYTES = 32;
const MAX_OUTPUT_BYTES = 2 ** 28;

// Where each group of probabilities starts.
const LENGTH_PROBS = 2 + 2 * 4 * 8 + 256;
const IS_COPY = 0;
const IS_LONG = IS_COPY + 12 * 4;
const IS_RECENT = IS_LONG + 12 * 4;
const IS_OLDER = IS_RECENT + 12; // three questions for each state
const SLOTS = IS_OLDER + 12 * 3;
const NEAR_BITS = SLOTS + 4 * 64;
const ALIGN_BITS = NEAR_BITS + 14 * 32;
const NEW_LENGTHS = ALIGN_BITS + 16;
const REPEATED_LENGTHS = NEW_LENGTHS + LENGTH_PROBS;
const LITERALS = REPEATED_LENGTHS + LENGTH_PROBS;
const PROBS = LITERALS + 8 * 0x300;

/** @param {Uint8Array} head the first bytes of a file */
export const isLzma = (head) => head[0] === PROPERTIES && !head[1];

const corrupt = () => new Error("the compressed data is corrupt");

/** The range decoder, and the probabilities that it adapts. */
class Bits {
  /** @param {Uint8Array} input */
  constructor(input) {
    this.input = input;
    this.pos = HEADER_BYTES + 4;
    /** The width and the code. As fields, numbers of 32 bits would be stored as floats. */
    this.range = Int32Array.of(-1,
      new DataView(input.buffer, input.byteOffset).getInt32(HEADER_BYTES));
    this.probs = new Uint16Array(PROBS).fill(1024);
  }

  /** @param {number} index of the bit's probability */
  bit(index) {
    const { range, probs } = this;
    const prob = /** @type {number} */ (probs[index]);
    const width = /** @type {number} */ (range[0]);
    const code = /** @type {number} */ (range[1]);
    const bound = Math.imul(width >>> 11, prob);
    if (code >>> 0 < bound >>> 0) {
      probs[index] = prob + (2048 - prob >> 5);
      this.narrow(bound, code);
      return 0;
    }
    probs[index] = prob - (prob >> 5);
    this.narrow(width - bound | 0, code - bound | 0);
    return 1;
  }

  /**
   * @private
   * @param {number} width
   * @param {number} code
   */
  narrow(width, code) {
    if (width >>> 24 === 0) {
      width <<= 8;
      code = code << 8 | /** @type {number} */ (this.input[this.pos++]);
    }
    this.range[0] = width;
    this.range[1] = code;
  }

  /** @param {number} count of bits that have even odds */
  direct(count) {
    let value = 0;
    while (count-- > 0) {
      const half = /** @type {number} */ (this.range[0]) >>> 1;
      const code = /** @type {number} */ (this.range[1]);
      const bit = code >>> 0 < half ? 0 : 1;
      this.narrow(half, code - (half & -bit) | 0);
      value = value << 1 | bit;
    }
    return value;
  }

  /** @type {(probs: number, count: number) => number} highest bit first */
  tree(probs, count) {
    let node = 1;
    for (let i = 0; i < count; i++) node = node << 1 | this.bit(probs + node);
    return node - (1 << count);
  }

  /** @type {(probs: number, count: number) => number} lowest bit first */
  reversedTree(probs, count) {
    let value = 0;
    for (let i = 0, node = 1; i < count; i++) {
      const bit = this.bit(probs + node);
      node = node << 1 | bit;
      value |= bit << i;
    }
    return value;
  }

  /** @type {(previous: number, predicted: number) => number} predicted is -1 for none */
  literal(previous, predicted) {
    const probs = LITERALS + (previous >> 5) * 0x300;
    let node = 1;
    for (let i = 7, agrees = predicted >= 0; i >= 0; i--) {
      const expected = predicted >> i & 1;
      const bit = this.bit(probs + node + (agrees ? 1 + expected << 8 : 0));
      agrees &&= bit === expected;
      node = node << 1 | bit;
    }
    return node & 0xff;
  }

  /** @type {(probs: number, phase: number) => number} */
  length(probs, phase) {
    if (!this.bit(probs)) return 2 + this.tree(probs + 2 + phase * 8, 3);
    if (!this.bit(probs + 1)) return 10 + this.tree(probs + 34 + phase * 8, 3);
    return 18 + this.tree(probs + 66, 8);
  }

  /** @param {number} length of the copy */
  distance(length) {
    const slot = this.tree(SLOTS + Math.min(length - 2, 3) * 64, 6);
    if (slot < 4) return slot + 1;
    const count = (slot >> 1) - 1;
    const rest = slot < 14 ? this.reversedTree(NEAR_BITS + slot * 32, count)
      : this.direct(count - 4) << 4 | this.reversedTree(ALIGN_BITS, 4);
    return ((2 | slot & 1) << count | rest) + 1;
  }
}

export class LzmaDecoder {
  constructor() {
    /** @private @type {Bits | null} null until the header has arrived */
    this.bits = null;
    /** @private */
    this.output = new Uint8Array();
    /** @private bytes of output so far */
    this.size = 0;
    /** @private the kinds of the last packets; below 7 after a literal */
    this.state = 0;
    /** @private the last four distances */
    this.distances = Int32Array.of(1, 1, 1, 1);
  }

  /**
   * Decodes as much as it can of a file that is not complete yet.
   *
   * Errors: the data is corrupt.
   * @param {Uint8Array} input the file so far, from its start
   */
  advance(input) {
    if (input.length > MAX_PACKET_BYTES) this.decode(input, input.length - MAX_PACKET_BYTES);
  }

  /**
   * Decodes the rest, and returns the whole output.
   *
   * Errors: the data is corrupt or truncated.
   * @param {Uint8Array} input the whole file
   */
  finish(input) {
    if (input.length < HEADER_BYTES + 4) throw corrupt();
    const { pos, range } = this.decode(input, input.length);
    // The format has no checksum, but damage almost never leaves the encoder's final code of zero.
    if (pos !== input.length || this.size < this.output.length || range[1] !== 0) throw corrupt();
    return this.output;
  }

  /**
   * @private
   * @param {Uint8Array} input
   */
  start(input) {
    const size = new DataView(input.buffer, input.byteOffset).getBigUint64(5, true);
    if (!isLzma(input) || size > MAX_OUTPUT_BYTES) throw corrupt();
    this.output = new Uint8Array(Number(size));
    return new Bits(input);
  }

  /**
   * @private
   * @param {Uint8Array} input
   * @param {number} last no packet starts after this position
   */
  decode(input, last) {
    const bits = this.bits ??= this.start(input);
    bits.input = input;
    while (this.size < this.output.length && bits.pos <= last) {
      if (bits.bit(IS_COPY + this.state * 4 + (this.size & 3))) this.copy(this.readCopy(bits));
      else this.readLiteral(bits);
    }
    return bits;
  }

  /**
   * @private
   * @param {Bits} bits
   */
  readLiteral(bits) {
    const { output, size, state } = this;
    const predicted = state < 7 ? -1 : output[size - /** @type {number} */ (this.distances[0])];
    const previous = size > 0 ? output[size - 1] : 0;
    output[this.size++] = bits.literal(previous ?? 0, predicted ?? 0);
    this.state = state < 4 ? 0 : state - (state < 10 ? 3 : 6);
  }

  /**
   * Puts a copy's distance first among the recent ones, and returns its length.
   * @private
   * @param {Bits} bits
   */
  readCopy(bits) {
    const { state, distances } = this;
    const phase = this.size & 3;
    let recent = 0;
    let length = 1;
    let distance;
    if (bits.bit(IS_RECENT + state)) {
      while (recent < 3 && bits.bit(IS_OLDER + state * 3 + recent)) recent++;
      distance = /** @type {number} */ (distances[recent]);
      if (recent > 0 || bits.bit(IS_LONG + state * 4 + phase)) {
        length = bits.length(REPEATED_LENGTHS, phase);
      }
      this.state = state >= 7 ? 11 : length > 1 ? 8 : 9;
    } else {
      recent = 3;
      length = bits.length(NEW_LENGTHS, phase);
      distance = bits.distance(length);
      this.state = state >= 7 ? 10 : 7;
    }
    for (; recent > 0; recent--) distances[recent] = /** @type {number} */ (distances[recent - 1]);
    distances[0] = distance;
    return length;
  }

  /**
   * @private
   * @param {number} length
   */
  copy(length) {
    const { output, size } = this;
    const distance = /** @type {number} */ (this.distances[0]);
    const end = size + length;
    if (distance < 1 || distance > size || end > output.length) throw corrupt();
    for (let i = size; i < end; i++) output[i] = /** @type {number} */ (output[i - distance]);
    this.size = end;
  }
}
