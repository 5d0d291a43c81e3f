// Replaces the picture key's list of words with the stage's own drawings.

import { render } from "../ui/dom.js";
import { keyView } from "../ui/stage/key.js";

/** @type {(marks: HTMLElement, page: import("./course.js").Page) => void} */
export const enablePictureKey = (marks, { t }) => render(marks, keyView(t));
