// The demos' wasm module as text, for bundlers. The build gives it the value of another module than
// it gives klog-packed.mjs.

export { packed } from "./klog-packed.mjs";
