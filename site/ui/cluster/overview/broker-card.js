// A broker's card and its header: its name, what is wrong with it, and the button of its faults.

import { h } from "../../base/dom.js";
import { around, middleOf, rightOf } from "../../stage/geometry.js";
import { DASHED, glyph, label, rect } from "../../stage/shapes.js";
import { measure } from "../../stage/text.js";
import { brokerWords, troubleOf } from "./words.js";

/** @import { Child } from "../../base/dom.js" */
/** @import { Box } from "../../stage/geometry.js" */
/** @import { Scene } from "./overview.js" */

const GLYPHS = { "": "broker", "off": "power", "killed": "kill", "stopped": "stop", "down": "cross",
  "stopping": "wait", "isolated": "isolate", "cut-off": "isolate", "slow": "clock" };
/** From this width the header has a large glyph beside its two lines. */
const ROOMY_FROM = 136;
/** From this width a button has room for a word. */
const WORD_FROM = 92;
const BUTTON_HEIGHT = 18;

/**
 * Draws what looks like the button. The real one covers the whole header: see faults.js.
 * @type {(box: Box, mark: string, word: string) => Child}
 */
function buttonView(box, mark, word) {
  const y = middleOf(box);
  const markWidth = mark ? 13 : 0;
  return [rect(box, 5, "sheet", word ? "line" : "hair"),
    label(word, box.x + 5, y, { colour: "indigo", anchor: "start", max: box.w - 10 - markWidth }),
    mark && glyph(mark, rightOf(box) - BUTTON_HEIGHT / 2, y, 12, "indigo")];
}

/**
 * Draws the arrow in the corner of a client's menu button.
 * @param {Box} menu
 */
export const arrowView = (menu) =>
  buttonView(around([rightOf(menu) - 13, menu.y + 16], BUTTON_HEIGHT, BUTTON_HEIGHT), "down", "");

/**
 * Returns the glyph and the word on a header's button. A lesson's is quiet, without a word.
 * @type {(scene: Scene, id: string, card: Box) => { mark: string, word: string }}
 */
function buttonOf(scene, id, card) {
  const { t, state, layout } = scene;
  const trouble = troubleOf(scene, id);
  const hasWord = !layout.isSimplified && card.w >= WORD_FROM;
  if (state.actors.get(id)?.up !== false || !layout.hasRestart) {
    return { mark: "down", word: hasWord && !trouble ? t("cluster.player.faults") : "" };
  }
  if (!hasWord) return { mark: "restart", word: "" };
  return { mark: "", word: t(`cluster.overview.do.${trouble === "off" ? "plug" : "restart"}`) };
}

/** @type {(scene: Scene, id: string, card: Box) => Child} */
export function brokerView(scene, id, card) {
  const { t, cast, state, layout: { head, isFolded, isSimplified } } = scene;
  const trouble = troubleOf(scene, id);
  const isDown = state.actors.get(id)?.up === false;
  // A clean shutdown is no damage.
  const troubleColour = isDown ? "cut" : "differs";
  const colour = trouble && !trouble.startsWith("stop") ? troubleColour : "soft";
  const isRoomy = card.w >= ROOMY_FROM;
  const pad = Math.min(8, card.w / 16);
  const left = card.x + pad + (isRoomy ? 29 : 0);
  const right = rightOf(card) - pad;

  const { mark, word } = buttonOf(scene, id, card);
  const isButtonBelow = isFolded && word !== "" && !trouble;
  const middle = card.y + head / 2;
  const nameY = trouble || isButtonBelow ? middle - 9 : middle;
  const secondY = middle + 9;
  const wordedWidth = Math.min(measure(word, 12, 400) + (mark ? 25 : 10), right - left);
  const buttonWidth = word ? wordedWidth : BUTTON_HEIGHT;
  const button = isButtonBelow
    ? around([left + buttonWidth / 2, secondY], buttonWidth, BUTTON_HEIGHT)
    : around([right - buttonWidth / 2, nameY], buttonWidth, BUTTON_HEIGHT);
  const nameRight = isFolded && !isButtonBelow ? button.x - 3 : right;

  const name = cast.nameOf(id);
  const statusForms = brokerWords(scene, id);
  const hasSmallGlyph = trouble !== "" && !isRoomy && card.w >= WORD_FROM;
  const statusX = hasSmallGlyph ? left + 17 : left;
  // An incident's headers have no buttons, which leaves room for a glyph before the name.
  const hasNameGlyph = scene.hidesCauses && !trouble && !isRoomy && card.w >= WORD_FROM;
  const nameX = hasNameGlyph ? left + 20 : left;
  const namesNumbers = isRoomy && !isSimplified && !isFolded && !trouble;
  return h("g", { "data-actor": id, "data-trouble": trouble },
    rect(card, 10, isDown ? "floor" : "sheet", trouble ? colour : "hair", isDown ? DASHED : {}),
    isRoomy && glyph(GLYPHS[trouble], left - 17, middle, 24, colour),
    hasNameGlyph && glyph("broker", left + 8, nameY, 17, colour),
    hasSmallGlyph && glyph(GLYPHS[trouble], left + 7, secondY, 14, colour),
    label([t("cluster.overview.broker", { name }), name], nameX, nameY,
      { size: isRoomy ? 15 : 13, weight: 700, anchor: "start", max: nameRight - nameX }),
    trouble && label(statusForms, statusX, secondY,
      { colour, weight: 700, anchor: "start", max: right - statusX }),
    namesNumbers && label([t("cluster.overview.end"), t("cluster.overview.end.short"), ""],
      right - 4, middle + 1, { colour, anchor: "end", max: right - left - 84 }),
    isFolded && buttonView(button, mark, word));
}
