// Defines the table of controls, as the build does, for tests that import the site's sources.

import { callPlayground } from "../../runtime/calls.js";
import { createGoRuntime } from "../../runtime/go-runtime.js";
import { makeGo, programBytes } from "./host.js";

export const engine = createGoRuntime(await WebAssembly.compile(programBytes()), makeGo);

globalThis.__KLOG_CONTROLS__ = await callPlayground(engine, "", { describe: "controls" }, {});
