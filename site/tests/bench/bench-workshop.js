// node bench-workshop.js KLOG
// Times the workshop's verdicts in Chromium, each as the first call of a new module in a new
// browser. Prints the rows as JSON for scripts/bench.

import { chromium } from "@playwright/test";

import { chromium as settings } from "../../playwright.config.js";
import { compileJudge, startJudgeExpression, workshopPrograms } from "../support/workshop.js";

const ROUNDS = 3;

const programs = workshopPrograms(process.argv[2]);
const body = compileJudge();

/**
 * @param {{ level: string, source: string }} program
 * @returns {Promise<number>}
 */
async function timeVerdict({ level, source }) {
  const browser = await chromium.launch(settings.launchOptions);
  try {
    const page = await browser.newPage();
    await page.route("**/", (route) => route.fulfill({ contentType: "text/html", body: "" }));
    await page.route("**/judge.wasm", (route) => route.fulfill({ body }));
    await page.goto("http://127.0.0.1/");
    return await page.evaluate(`(async () => {
      const bytes = await (await fetch("judge.wasm")).arrayBuffer();
      const judge = await ${startJudgeExpression()}(bytes);
      const start = performance.now();
      await judge(${JSON.stringify(source)}, { level: "${level}" });
      return performance.now() - start;
    })()`);
  } finally {
    await browser.close();
  }
}

/**
 * Finds the slowest level for the programs of one name, and measures that one again.
 * @param {string} name
 * @param {string} noun
 * @param {number} goal
 */
async function slowest(name, noun, goal) {
  const timed = [];
  for (const program of programs.filter((each) => each.name === name)) {
    timed.push({ program, ms: await timeVerdict(program) });
  }
  const { program } = timed.sort((a, b) => b.ms - a.ms)[0];
  const values = [];
  while (values.length < ROUNDS) values.push(await timeVerdict(program));
  const what = `the slowest ${noun} in Chromium (\`${program.level}\`)`;
  return { what, unit: "ms", values, goal };
}

console.log(JSON.stringify([
  await slowest("start", "starting program", 1000),
  await slowest("holds.solution", "solution", 8000),
]));
