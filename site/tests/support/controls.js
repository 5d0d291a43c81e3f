// Defines the engine's tables, as the build does, for tests that import the site's sources.

import { callPlayground } from "../../runtime/calls.js";
import { createGoRuntime } from "../../runtime/go-runtime.js";
import { makeGo, programBytes } from "./host.js";

export const engine = createGoRuntime(await WebAssembly.compile(programBytes()), makeGo);

globalThis.__KLOG_CONTROLS__ = await callPlayground(engine, "", { describe: "controls" }, {});
globalThis.__KLOG_EVIDENCE__ = await callPlayground(engine, "", { describe: "evidence" }, {});
