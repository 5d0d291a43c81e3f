// How a broker's card shares its width between the title and the buttons for its faults.

import { clamp } from "../geometry.js";
import { BUTTON } from "../layout.js";

/** @import { Cast } from "../cast.js" */
/** @import { Box } from "../geometry.js" */
/** @import { Layout } from "../layout.js" */
/** @import { Plan } from "./cards.js" */

/**
 * @typedef {Pick<Layout, "titleEnd" | "titleLift" | "buttons" | "buttonsEnd" | "isFolded">} Title
 */

/** The width of a column with the whole title, over one button and over two. */
const COLUMN = { one: 114, two: 134 };
/** The least height of a card whose buttons are under its title. */
const STACKED_FROM = { narrow: 82, wide: 108 };
/** The least width that a column must leave for the log. */
const LEAST_LOG = 116;

/** @type {(cast: Cast, plan: Plan, card: Box) => Title} */
export function placeTitle(cast, plan, card) {
  if (cast.brokers.length <= 1) return overLog(plan, card);
  return fitsColumn(cast, plan, card) ? inColumn(plan, card) : besideLog(plan, card);
}

/**
 * Only a lesson has the column on a narrow stage, where it can cost the log a slot.
 * @type {(cast: Cast, plan: Plan, card: Box) => boolean}
 */
function fitsColumn({ uses }, { faults, isNarrow }, card) {
  if (!isNarrow) return faults === 0 || faults <= 2 && card.h >= STACKED_FROM.wide;
  return uses.has("lesson") && card.w >= COLUMN.one + LEAST_LOG
    && (faults === 0 || card.h >= STACKED_FROM.narrow);
}

/**
 * The buttons stand under the title.
 * @type {(plan: Plan, card: Box) => Title}
 */
function inColumn({ faults, isNarrow }, card) {
  const hasTwo = !isNarrow || faults === 2 && card.w >= COLUMN.two + LEAST_LOG;
  const titleEnd = card.x + (hasTwo ? COLUMN.two : COLUMN.one);
  return {
    titleEnd,
    titleLift: faults > 0 ? clamp(card.h / 2 - 26, 18, 26) : 0,
    buttons: card.x + (isNarrow ? 8 : 10),
    buttonsEnd: titleEnd,
    isFolded: faults > 1 && !hasTwo,
  };
}

/** @type {(plan: Plan, card: Box) => Title} */
function besideLog({ faults, isNarrow }, card) {
  const w = isNarrow ? 76 : 114;
  const isFolded = faults > 0 && (isNarrow || card.w - w - faults * BUTTON.w < 170);
  return inLine(card.x + w, faults, isFolded);
}

/** @type {(plan: Plan, card: Box) => Title} */
function overLog({ faults, isNarrow }, card) {
  const w = Math.min(isNarrow ? 116 : 136, card.w - faults * BUTTON.w - 2);
  const isFolded = faults > 0 && w < 60;
  return inLine(card.x + (isFolded ? card.w - BUTTON.folded - 4 : w), faults, isFolded);
}

/**
 * The buttons follow the title.
 * @type {(titleEnd: number, faults: number, isFolded: boolean) => Title}
 */
const inLine = (titleEnd, faults, isFolded) => ({
  titleEnd,
  titleLift: 0,
  buttons: titleEnd,
  buttonsEnd: titleEnd + (isFolded ? BUTTON.folded + 2 : faults * BUTTON.w),
  isFolded,
});
