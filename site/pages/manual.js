// The script of the manual's pages, which need only the header's menus and its search box.

import { all, find } from "./dom.js";
import { enablePagesMenu } from "./pages-menu.js";
import { enableSearch } from "./search/box.js";

const root = new URL(document.documentElement.dataset.root ?? "", document.baseURI);
for (const menu of all("details.pages-menu")) {
  enablePagesMenu(/** @type {HTMLDetailsElement} */ (menu));
}
enableSearch(find(document, "div.search"), root);
