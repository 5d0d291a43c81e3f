// Says how far the build is, on the pages that `make serve` shows until it ends. The built site
// does not have this script.

const POLL_MS = 1000;

/** The widgets that use each wasm module, by the data attribute that has the module's path. */
const WIDGETS = {
  wasm: "klog-demo, klog-playground, klog-audit, klog-workshop, section.predict",
  httpWasm: "section.http",
  inspectorWasm: "klog-inspector",
};

const { dataset } = document.documentElement;
const neededModules = Object.entries(WIDGETS)
  .filter(([, selector]) => document.querySelector(selector))
  .map(([attribute]) => dataset[attribute]);

/** @returns {Promise<"compiling" | "building" | "finished" | "stopped">} */
async function fetchState() {
  try {
    const response = await fetch(`${dataset.root}preview/status.json`);
    /** @type {{ compiling: string[], isFinished: boolean }} */
    const { compiling, isFinished } = await response.json();
    if (isFinished) return "finished";
    return compiling.some((path) => neededModules.includes(path)) ? "compiling" : "building";
  } catch {
    return "stopped";
  }
}

async function followBuild() {
  const state = await fetchState();
  for (const message of document.querySelectorAll(".preview-notice p")) {
    message.classList.toggle("is-current", message.classList.contains(state));
  }
  if (state !== "finished") setTimeout(followBuild, POLL_MS);
}

void followBuild();
