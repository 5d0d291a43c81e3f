// What the bundler provides.

declare module "virtual:wasm-exec" {
  /** The toolchain's wasm_exec.js, run with a global object of the caller's. */
  export const makeGo: import("../runtime/internal.js").MakeGo;
}

declare module "virtual:host" {
  /**
   * The host with wasm_exec.js, whole in the text of this function: it refers to nothing outside
   * it, so that its text is a worker's script.
   */
  export function hostModule(): typeof import("../runtime/host-inline.js");
}

declare module "*.css" {
  /** The bundled style sheet. */
  const text: string;
  export default text;
}

/** The names of the files beside klog.mjs. */
declare const __KLOG_ASSETS__: {
  worker: string;
  wasm: string;
  wasmSize: number;
  /** in hexadecimal; absent: whatever comes is taken */
  wasmSha256?: string;
  savedWasm?: import("../runtime/internal.js").SavedModule;
};

/** The files beside the elements' scripts; "" for one that is not used, or not checked. */
declare const __KLOG_FILES__: import("../runtime/internal.js").Files;

/** The names of the package's files that `kaen-log copy` writes. */
declare const __KLOG_COPIED__: string[];

/** The table of demos, in the order of the course. */
declare const __KLOG_DEMOS__: import("../runtime/internal.js").DemoSpec[];

/** The wasm module: LZMA, then base64. */
declare const __KLOG_PACKED__: string;
