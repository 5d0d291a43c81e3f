// Says so when the saved course hides whatever its server has now, and offers to remove it.

import { Confirmation } from "../../ui/base/confirmation.js";
import { h } from "../../ui/base/dom.js";
import { find, mount } from "../dom.js";

/** @import { Translate } from "../../ui/types.js" */

/**
 * The notice is above the page's text, because a reader who expects another site will not look at
 * the footer.
 * @param {Translate} t
 * @param {() => Promise<void>} remove removes the saved course
 */
export function showWithdrawnNotice(t, remove) {
  const press = async () => {
    await remove();
    location.reload();
  };
  const confirmation = new Confirmation(t, () => update());
  /** @type {() => void} */
  const update = mount((container) => find(document, "main").prepend(container), () =>
    h("div", { class: "script-notice" },
      h("p", { role: "status" }, t("save.withdrawn")),
      h("p", null, confirmation.trigger("course", t("save.remove"))),
      confirmation.view("course", { question: t("save.withdrawn.question"),
        answer: t("save.withdrawn.remove"), action: press })));
  update();
}
