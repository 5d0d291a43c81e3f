// The font of a rendered picture, and the width of a text in it without a canvas.

/** Whoever views the file supplies the font. The first four have the same widths. */
export const FONT = "Arial, Helvetica, 'Liberation Sans', Arimo, " +
  "'Leelawadee UI', Thonburi, 'Noto Sans Thai', Loma, sans-serif";

// Characters by their width, in hundredths of an em.
const REGULAR = { 22: "'ijl’", 28: " !,./:;I[\\]ft|·", 34: '"()-`r{}“”', 39: "*", 50: "^Jcksvxyz",
  56: "#$0123456789?L_abdeghnopqu–", 61: "FTZ", 67: "&ABEKPSVXY", 72: "CDHNRUw", 83: "Mm" };
const BOLD = { 28: " ',./I\\ijl|·’", 33: "!()-:;[]`ft", 39: "*r{}", 50: '"z“”',
  56: "#$0123456789J_aceksvxy–", 61: "?FLTZ^bdghnopqu", 67: "EPSVXY", 72: "&ABCDHKNRU", 77: "w",
  83: "M", 88: "m" };
/** Thai fonts differ, so these are the widths of a fairly wide one, Loma. */
const EITHER = { 30: "เ", 51: "งระโใไๅๆ", 57: "าำ", 58: "+<=>~×≤≥", 62: "กจฐดตถธบปผฝยฤลวศสอฮฯ฿แ",
  78: "GOQ", 89: "%ฌญฒณ", 94: "W", 100: "@…—←→\ufffd" };
/** @type {[RegExp, number][]} for any other character */
const CLASSES = [[/[\p{Mn}\p{Me}\p{Cf}\p{Emoji_Modifier}]/u, 0], [/\p{Emoji}/u, 128],
  [/[\u1100-\u11ff\u2e80-\u{10ffff}\p{Cc}\p{So}]/u, 100], [/\p{Lu}/u, 78]];
const OTHER = 68;

/** @param {Record<number, string>} table */
const widthsOf = (table) => new Map([table, EITHER].flatMap((each) => Object.entries(each))
  .flatMap(([width, letters]) => [...letters].map((letter) => [letter, Number(width)])));
const [regular, bold] = [widthsOf(REGULAR), widthsOf(BOLD)];

/**
 * Returns a text's width in ems.
 * @param {string} text
 * @param {number} weight
 */
export function estimateWidth(text, weight) {
  const widths = weight > 500 ? bold : regular;
  let sum = 0;
  for (const letter of text) {
    sum += widths.get(letter.normalize("NFD").charAt(0)) // an accent adds nothing
      ?? CLASSES.find(([pattern]) => pattern.test(letter))?.[1] ?? OTHER;
  }
  return sum / 100;
}
