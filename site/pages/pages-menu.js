// The header's menu of pages opens without scripts. This closes it as a menu is expected to close.

/** @param {HTMLDetailsElement} menu */
export function enablePagesMenu(menu) {
  const closeFromOutside = (/** @type {Event} */ event) => {
    if (!event.composedPath().includes(menu)) menu.open = false;
  };
  document.addEventListener("pointerdown", closeFromOutside);
  document.addEventListener("focusin", closeFromOutside);
  menu.addEventListener("keydown", ({ key }) => {
    if (key !== "Escape") return;
    menu.open = false;
    menu.querySelector("summary")?.focus();
  });
}
