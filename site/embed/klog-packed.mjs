// The wasm module as text (LZMA, then base64), for where it cannot be fetched as a file.

export const packed = __KLOG_PACKED__;
