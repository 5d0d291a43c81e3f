// A sandboxed global object for Go: what wasm_exec.js and syscall/js need, with no access to the
// page.

/** Enough trailing output to explain a crash. */
const MAX_OUTPUT_LENGTH = 4096;
/** The line with which Go begins the report of a crash. */
export const FATAL_LINE = /^((?:panic|fatal error): .*)\n/m;

/**
 * @typedef {object} GoGlobal
 * @property {Record<string, unknown>} globals pass this to makeGo
 * @property {() => string} output the most recent stdout and stderr, up to a crash's first line
 * @property {() => void} stop cancels all of Go's timers
 */

/**
 * Creates the global object for one Go instance.
 * @param {(error: unknown) => void} onCrash called when Go throws inside one of its own timers,
 *   where no caller can catch it
 * @returns {GoGlobal}
 */
export function createGoGlobal(onCrash) {
  const console = createConsole();
  const timers = createTimers(onCrash);
  const globals = {
    Object, Array, Uint8Array, Error, Promise, String, Date, TextEncoder, TextDecoder, crypto,
    performance, console: console.console, fs: console.fs,
    // wasm_exec.js installs its own process and path if these are missing.
    process: withFallback({ pid: -1, ppid: -1 },
      (name) => name.endsWith("id") ? -1 : raise(notSupported(name))),
    path: { resolve: (/** @type {string[]} */ ...names) => names.join("/") },
    setTimeout: timers.setTimeout, clearTimeout: timers.clearTimeout,
  };
  return { globals, output: console.output, stop: timers.stop };
}

/** Creates a console and a file system that only capture output. */
function createConsole() {
  const decoder = new TextDecoder();
  let output = "";
  /** @param {string} text */
  const append = (text) => {
    // The stack traces would push out the line that names the cause.
    if (!FATAL_LINE.test(output)) output = output.slice(-MAX_OUTPUT_LENGTH) + text;
  };
  /** @param {unknown[]} args */
  const log = (...args) => append(`${args.join(" ")}\n`);
  /** @param {number} _fd @param {Uint8Array} bytes */
  const writeSync = (_fd, bytes) => {
    append(decoder.decode(bytes, { stream: true }));
    return bytes.length;
  };
  const fs = {
    /** Go reads the open(2) flags at startup but never uses them. */
    constants: new Proxy({}, { get: () => -1 }),
    writeSync,
    /**
     * @param {number} fd @param {Uint8Array} bytes @param {number} offset
     * @param {number} length @param {unknown} _position
     * @param {(error: Error | null, written?: number) => void} done
     */
    write(fd, bytes, offset, length, _position, done) {
      done(null, writeSync(fd, bytes.subarray(offset, offset + length)));
    },
    /** @param {number} _fd @param {(error: Error | null) => void} done */
    fsync(_fd, done) {
      done(null);
    },
  };
  return {
    console: { log, warn: log, error: log },
    fs: withFallback(fs, (name, args) => args[args.length - 1](notSupported(name))),
    output: () => output,
  };
}

/**
 * Wraps an object so that calls to missing methods go to `fallback`.
 * @param {object} target
 * @param {(name: string, args: any[]) => unknown} fallback
 */
function withFallback(target, fallback) {
  return new Proxy(target, {
    get: (_target, name) => Reflect.get(target, name)
      ?? ((/** @type {any[]} */ ...args) => fallback(String(name), args)),
  });
}

/**
 * Returns the error for an unsupported system call.
 * @param {string} name
 */
function notSupported(name) {
  return Object.assign(new Error(`${name} is not supported: no file system`), { code: "ENOSYS" });
}

/**
 * @param {Error} error
 * @returns {never}
 */
function raise(error) {
  throw error;
}

/**
 * Creates timers that report exceptions and can be cancelled together.
 * @param {(error: unknown) => void} onCrash
 */
function createTimers(onCrash) {
  /** @type {Set<ReturnType<typeof setTimeout>>} */
  const pending = new Set();
  return {
    /** @param {() => void} callback @param {number} delay */
    setTimeout(callback, delay) {
      const timer = setTimeout(() => {
        pending.delete(timer);
        try {
          callback();
        } catch (error) {
          onCrash(error);
        }
      }, delay);
      pending.add(timer);
      return timer;
    },
    /** @param {ReturnType<typeof setTimeout>} timer */
    clearTimeout(timer) {
      pending.delete(timer);
      clearTimeout(timer);
    },
    stop() {
      for (const timer of pending) clearTimeout(timer);
      pending.clear();
    },
  };
}
