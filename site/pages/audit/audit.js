// <klog-audit>, on check.html: the reader's settings, and the failures that they allow.

import styles from "./audit.css";
import { adoptStyles } from "../../embed/element/host-page.js";
import { withCluster } from "../../ui/cluster-views.js";
import shellStyles from "../../ui/css/shell.css";
import { h, render } from "../../ui/base/dom.js";
import { languageOf } from "../../ui/base/i18n.js";
import { withoutShare } from "../../ui/base/share-link.js";
import { isEqual } from "../../ui/saved/records.js";
import { views } from "../../ui/views.js";
import { find } from "../dom.js";
import { fragmentOf, readFragment, stepsOf } from "./link.js";
import { PasteView, isOwnText } from "./paste.js";
import { ResultsView } from "./results.js";
import { SettingsView } from "./settings.js";
import { Audit } from "./state.js";

/** @import { Page } from "../course.js" */
/** @import { Step } from "./state.js" */

/** Keeps the engine, and the search in it, when the last player leaves the page. */
const ENGINE_USER = { update() {} };

/**
 * @param {HTMLElement} host
 * @param {Page} page
 */
export function enableAudit(host, { t, session, downloadHint }) {
  const root = host.attachShadow({ mode: "open" });
  const audit = new Audit(t,
    { lang: languageOf(host), loadEngine: session.loadEngine, onChange: update });
  const paste = new PasteView(audit, root);
  const results = new ResultsView(audit, paste, root);
  const settings = new SettingsView(audit, paste);
  /** @type {ReturnType<typeof readFragment>} until the reader departs from it */
  let link;
  /** @type {Step[]} those that the link has brought */
  let linkedSteps = [];

  function update() {
    if (!host.isConnected) return audit.controller.stop(); // the single file shows another page
    if (link && (audit.text !== link.text || !isEqual(audit.steps, linkedSteps))) {
      link = undefined; // whoever copies the address must not get other settings than those shown
      history.replaceState(history.state, "", withoutShare(location.href));
    }
    const focused = root.activeElement;
    const region = focused?.closest("section[tabindex='-1']");
    render(root, h("div", { class: "ui audit" },
      h("div", { class: "inputs" }, h("slot", { name: "title" }),
        link === null && !audit.text
          && h("p", { class: "alert", role: "alert" }, t("audit.broken-link")),
        paste.view()),
      results.view(downloadHint()), settings.view()));
    // A button that has done its work must not take the focus with it.
    if (!focused?.isConnected && region instanceof HTMLElement) {
      region.focus({ preventScroll: true });
    }
  }

  function openLink() {
    link = readFragment(location.hash);
    linkedSteps = link ? stepsOf(t, link.changes) : [];
    if (link) paste.load(link.text, link.client, linkedSteps);
    update();
  }

  const title = find(document, ".has-title > .words");
  title.slot = "title";
  host.replaceChildren(title);
  adoptStyles(root, [shellStyles, withCluster(views).styles, styles]);
  session.users.add(ENGINE_USER);
  window.addEventListener("hashchange", openLink);
  window.addEventListener("beforeunload", (event) => {
    if (!link && isOwnText(audit.text)) event.preventDefault();
  });
  const otherLanguage = find(document, "a.lang-switch");
  const otherPage = otherLanguage.getAttribute("href");
  otherLanguage.addEventListener("click", () => {
    otherLanguage.href = otherPage + (audit.linked ? fragmentOf(audit.linked) : "");
  });
  openLink();
  if (!downloadHint()) void audit.check();
}
