// A browser's stack is small. No program may overflow it, neither beyond a limit nor just within.

import { expect } from "@playwright/test";

import { listen, test } from "../support/fixture.js";
import { openLevel } from "../support/level.js";
import { paste } from "../support/paste.js";

const nested = (count, deeper, use) => `x = 0\nfor i in range(${count}):\n  x = ${deeper}\n${use}`;

function chainOfCalls(count) {
  const calls = Array.from({ length: count }, (_, i) => `lambda x: sorted([1], key=f[${i}])`);
  return `f = [int, ${calls.join(",")}]\nf[-1](1)`;
}

/** Each has its verdict, and words of the explanation. None of them does the level's work. */
const PROGRAMS = {
  "a deep list": [nested(9000, "[x]", "print(x)"), "fails", "nested too deeply"],
  "a deep dict in an f-string": [nested(9000, "{1: x}", 'f"{x}"'), "fails", "nested too deeply"],
  "a deep key": [nested(9000, "(x,)", "{x: 1}"), "fails", "nested too deeply"],
  "a deep argument": [nested(9000, "[x]", "log.append(x)"), "fails", "but got list"],
  "a deep generator": [
    nested(1000, "(y for y in x or [1])", "list(x)"),
    "fails",
    "nested too deeply",
  ],
  "a huge list": ["x = [0] * 150000000", "fails", "too large"],
  "a long sum": [`x = 1${"+1".repeat(7000)}`, "invalid", "nested too deeply"],
  "many signs": [`x = ${"-".repeat(16_000)}1`, "invalid", "nested too deeply"],
  "many lambdas": [`x = ${"lambda:".repeat(2000)}1`, "invalid", "nested too deeply"],
  "many brackets": ["(".repeat(16_000), "invalid", "nested too deeply"],
  "many branches": ["1or 1\n".repeat(2700), "invalid", "1000 conditions"],
  "a long chain of calls": [chainOfCalls(400), "invalid", "100 functions"],
  "the deepest value": [nested(98, "{1: x}", "print(x)"), "fails", "no ack"],
  "the longest sum": [`x = 1${"*1".repeat(190)}`, "fails", "no ack"],
  "the most brackets": [`x = ${"[".repeat(50)}${"]".repeat(50)}`, "fails", "no ack"],
  "the most branches": ["1or 1\n".repeat(1000), "fails", "no ack"],
  "the longest chain of calls": [chainOfCalls(100), "fails", "no ack"],
};

test("no program overflows the stack @firefox", async ({ page, site }) => {
  const said = listen(page);
  const { button, editor, expectVerdict, verdict } =
    await openLevel(page, `${site.url}en/workshop-produce.html`);
  for (const [name, [program, expected, words]] of Object.entries(PROGRAMS)) {
    await test.step(name, async () => {
      await paste(editor, program);
      await button("workshop.judge").click();
      await expectVerdict(expected);
      await expect(verdict).toContainText(words);
    });
  }
  expect(said).toEqual([]);
});
