#!/usr/bin/env node
// The package's command, kaen-log. It runs on the package's wasm module, so it needs no Go.

import { check } from "./check/check.js";
import { copy } from "./copy/copy.js";
import { DEMO_COMMANDS, demo } from "./demo.js";
import { startEngine } from "./engine.js";
import { play } from "./play.js";
import { render } from "./render/render.js";
import { print, printError } from "./terminal.js";

const USAGE = `usage: kaen-log play [FILE] [OPTIONS]     run a scenario; see kaen-log play --help
       kaen-log check FILES... [OPTIONS]  check lessons; see kaen-log check --help
       kaen-log copy DIR                  add the elements to a site; see kaen-log copy --help
       kaen-log render FILE [OPTIONS]     draw a scenario as SVG; see kaen-log render --help
       kaen-log DEMO [FLAGS]              run a demo; see kaen-log DEMO --help
       kaen-log version

DEMO is one of ${__KLOG_DEMOS__.map(({ commands }) => commands[0]).join(", ")}.
A demo runs in memory, or with --dir PATH writes its segments there, as klog does.
`;
const COMMANDS = ["play", "check", "copy", "render", ...DEMO_COMMANDS];

const engine = startEngine();

/**
 * @param {string[]} words
 * @returns {Promise<number>} the exit status
 */
async function main([command, ...rest]) {
  if (command && DEMO_COMMANDS.includes(command)) return demo(engine, [command, ...rest]);
  switch (command) {
    case "play":
      return play(engine, rest);
    case "check":
      return check(engine, rest);
    case "copy":
      return copy(rest);
    case "render":
      return render(engine, rest);
    case "version": case "--version":
      print(`kaen-log ${__KLOG_FILES__.version}\n`);
      return 0;
    case "help": case "--help": case "-h":
      if (rest[0] && COMMANDS.includes(rest[0])) return main([rest[0], "--help"]);
      print(USAGE);
      return 0;
    default:
      printError(`kaen-log: ${command === undefined ? "missing command"
        : `unknown command ${JSON.stringify(command)}`}\n${USAGE}`);
      return 2;
  }
}

// A reader such as head may close the pipe early; the exit status still counts.
process.stdout.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code !== "EPIPE") throw error;
});

main(process.argv.slice(2)).then((status) => {
  process.exitCode = status;
}, (error) => {
  printError(`kaen-log: ${error.message}\n`);
  process.exitCode = 1;
}).finally(() => engine.stop());
