// The footer's Save button, until the code that saves is needed: when the button is pressed, or
// when this browser has a saved course.

import { cachePrefix } from "../sw/names.js";
import { button } from "../../ui/base/controls.js";
import { h, render } from "../../ui/base/dom.js";
import { Lazy } from "../../ui/base/lazy.js";
import { whenLoaded } from "../dom.js";
import { ownRegistration, serviceWorkers } from "./service.js";

const lazySaver = new Lazy(() => import("./saver.js"));

/**
 * @param {HTMLElement} footer
 * @param {import("../course.js").Page} page
 */
export async function enableSaving(footer, page) {
  const { t, root: { href: scope } } = page;
  const container = footer.appendChild(document.createElement("div"));
  container.className = "task";
  const channel = new BroadcastChannel(`${cachePrefix({ scope })}saver`);
  let isPressed = false;

  await new Promise((resolve) => {
    const press = () => {
      isPressed = true;
      resolve(null);
    };
    const title = `${document.documentElement.dataset.offlineMb} MB`;
    // The saver draws the same elements, so the button keeps the focus.
    render(container, [button(t("save.button.none"), press, { id: "save-course", title }),
      h("div", null, h("div", null, h("p", { role: "status" })))]);
    channel.addEventListener("message", resolve); // another tab has saved the course
    serviceWorkers()?.addEventListener("controllerchange", resolve);
    void ownRegistration(scope).then((registration) => registration && resolve(null));
  });

  const { Saver } = await whenLoaded(lazySaver, t, (notice) => container.after(notice));
  const saver = new Saver({ footer, container, channel }, page);
  if (isPressed) await saver.press();
}
