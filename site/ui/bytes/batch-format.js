// What views need to know of a batch without drawing its bytes.

export const HEADER_SIZE = 61;

/**
 * Formats a range of offsets or sequences.
 * @param {number | string} first
 * @param {number | string} last
 */
export const range = (first, last) => first === last ? `${first}` : `${first}..${last}`;
