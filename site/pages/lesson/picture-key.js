// Replaces the picture key's list of words with the stage's own drawings.

import styles from "../css/key.css";
import { adoptStyles } from "../../embed/element/host-page.js";
import { render } from "../../ui/base/dom.js";
import { keyView } from "../../ui/stage/key.js";

/** @type {(marks: HTMLElement, page: import("../course.js").Page) => void} */
export function enablePictureKey(marks, { t }) {
  adoptStyles(document, [styles]);
  render(marks, keyView(t));
}
