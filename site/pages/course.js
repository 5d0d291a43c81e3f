// Makes a page of the course work. Demos and playgrounds are the elements that authors embed.

import { start } from "../embed/element/element.js";
import { postResults } from "../embed/iframe/frame-messages.js";
import { getSession, setup } from "../embed/load/session.js";
import { isBrowserTooOld } from "../ui/base/browser-support.js";
import { translator } from "../ui/base/i18n.js";
import { playgroundPage } from "../ui/player/kafka-notes.js";
import { Progress } from "../ui/saved/progress.js";
import { views } from "../ui/views.js";
import { loadCourseScript } from "./course-script.js";
import { loadCluster, loadViewsOf } from "./course-views.js";
import { enableDemoStrip } from "./lesson/demo-strip.js";
import { all, find } from "./dom.js";
import { enableFolds } from "./lesson/folds.js";
import { toggleFullScreen } from "./lesson/full-screen.js";
import { enableGuide } from "./lesson/guide.js";
import { enableLanguageLink } from "./language-link.js";
import { enableSaving } from "./offline/save-button.js";
import { enablePagesMenu } from "./pages-menu.js";
import { openForPrint } from "./lesson/print.js";
import { rememberProgramTab } from "./lesson/program.js";
import { showProgress } from "./progress/progress-view.js";
import { enableQuiz } from "./lesson/quiz.js";
import { recordedRuns } from "./lesson/recorded.js";
import { enableSearch } from "./search/box.js";
import { enableStepper } from "./lesson/stepper.js";
import { enableStickyColumns } from "./lesson/sticky-columns.js";
import { enableTerms } from "./lesson/terms.js";

/** @import { Session } from "../embed/load/session.js" */
/** @import { Translate } from "../ui/types.js" */

/**
 * What the parts of a page share.
 * @typedef {object} Page
 * @property {string} name the same in both languages
 * @property {URL} root of the site
 * @property {string} build
 * @property {Translate} t
 * @property {Progress} progress
 * @property {Session} session
 * @property {() => string} downloadHint warns of the engine's size, if a click will download it
 */

/** @typedef {[selector: string, enable: (element: any, page: Page) => unknown]} Part */

/**
 * The generator describes the build in the data attributes of the html element.
 * @param {object} [options]
 * @param {Part[]} [options.tools] the parts that differ between the site and the single file
 * @param {object} [options.single] what the single file supplies in place of files
 * @param {() => Promise<string>} options.single.loadPacked
 * @param {Parameters<typeof enableSearch>[2]} options.single.startSearch
 */
export function startPage({ tools = [], single } = {}) {
  const { lang, dataset: data } = document.documentElement;
  if (isBrowserTooOld()) {
    data.oldBrowser = ""; // the page stays as it is without scripts, and says why
    return;
  }
  const root = new URL(single ? "." : data.root || ".", document.baseURI);
  const { page: name = "", build = "" } = data;
  const at = (path = "") => new URL(path, root).href;
  // The script has only the messages that every page needs, and no presets.
  const { messages, content } = JSON.parse(find(document, "#page-data").textContent ?? "");
  const language = lang === "th" ? "th" : "en";
  Object.assign(__KLOG_MESSAGES__[language], messages);
  Object.assign(__KLOG_CONTENT__, content);
  const pageURL = (/** @type {string} */ file) => {
    const path = language === "th" ? file : `en/${file}`;
    return single ? `#/${path}` : at(path);
  };
  playgroundPage.url = pageURL("playground.html");
  const savesData = Reflect.get(navigator, "connection")?.saveData === true;
  for (const element of all("klog-demo, klog-playground")) {
    element.setAttribute("loading", savesData ? "click" : "lazy");
  }
  start(root.href, {
    files: { ...setup.files, wasm: data.wasm ?? "", wasmSize: Number(data.size ?? 0),
      savedWasm: data.savedWasm ? { path: data.savedWasm, size: Number(data.savedSize) }
        : undefined,
      worker: data.worker ?? "", packed: data.packed ?? "" },
    stallMs: Number(data.stallMs ?? setup.stallMs),
    loadScript: loadCourseScript,
    loadViews: async () => views,
    loadClient: async () => (await import("../embed/load/client.js")).client,
    loadPacked: single?.loadPacked ?? null,
    course: {
      toggleFullScreen,
      loadCluster,
      loadViewsOf,
      scope: root.pathname + name,
      pictureKey: pageURL("picture-key.html"),
      downloadMB: data.downloadMb ?? "",
      recordedRuns: async (host) => getSession().engine?.rung ? [] : recordedRuns(host),
      embed: data.embedIntegrity ? { script: at("embed/klog-demo.js"), frame: at("embed.html"),
        integrity: data.embedIntegrity } : null,
    },
  });

  const [t, session] = [translator(language), getSession()];
  /** @type {Page} */
  const page = { name, root, build, t, session,
    progress: new Progress(root.pathname, build),
    downloadHint: () => savesData && data.downloadMb && !session.engine?.rung
      ? t("run.download", { mb: data.downloadMb }) : "" };
  if (window.parent !== window) reportToParent(page);
  enableParts(partsOf(tools, single?.startSearch), page);
  data.scripts = "allowed"; // see scripts-allowed.js
}

/**
 * @param {Part[]} tools
 * @param {Parameters<typeof enableSearch>[2]} startSearch
 * @returns {Part[]}
 */
function partsOf(tools, startSearch) {
  return [
    ["ol.guide", enableGuide],
    [".demo-strip", enableDemoStrip],
    ["section.quiz", enableQuiz],
    ["section.program", rememberProgramTab],
    ...tools,
    ["figure.picture", enablePicture],
    [".colophon", showProgress],
    ["[data-offline-mb] .colophon", enableSaving],
    ["details.pages-menu", enablePagesMenu],
    ["div.search", (box, { root }) => enableSearch(box, root, startSearch)],
    ["template#terms", enableTerms],
    ["a.lang-switch", enableLanguageLink],
    [".deeper", enableFolds],
    ["main", enableStickyColumns],
    ["main", openForPrint],
  ];
}

/**
 * Posts the results of a page that is in an iframe.
 * @param {Page} page
 */
function reportToParent({ name, progress }) {
  document.documentElement.dataset.framed = "";
  postResults(({ id }) => ({ page: name, id }));
  if (!progress.solved.includes(name)) return;
  // The saved solution is judged and posted now, and not only if the reader scrolls to it.
  for (const exercise of all("klog-playground[goal]")) exercise.setAttribute("loading", "eager");
}

/**
 * @param {Part[]} parts
 * @param {Page} page
 */
function enableParts(parts, page) {
  for (const [selector, enable] of parts) {
    for (const element of all(selector)) {
      try {
        enable(element, page);
      } catch (error) {
        reportError(error); // the other parts still work
      }
    }
  }
}

/**
 * @param {HTMLElement} figure
 * @param {Page} page
 */
function enablePicture(figure, { t }) {
  const print = enableStepper(t, figure);
  window.addEventListener("beforeprint", () => print(true));
  window.addEventListener("afterprint", () => print(false));
}
