// kaen-log check and kaen-log render, with an incident.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { runCommand } from "../support/command.js";
import { EXAMPLE } from "../support/incident.js";
import { makeFolder } from "../support/pack.js";
import { ciTest } from "../support/tier.js";

const INCIDENT = `<klog-playground>
<p slot="alert" data-at="4s" data-charts="lag" data-max-changes="2">Orders are late.</p>
<pre>
config mode=kafka replicas=3 group.initial.rebalance.delay.ms=0
consumer cook --group cooks --rate 1/s auto.offset.reset=earliest # @cook
load 3/s
wait 4s
# @response
wait 6s
</pre>
<pre slot="goal">
expect acknowledged-count=25..99 # Orders are taken.
expect --group cooks handled-count=25..99 # Orders are cooked.
expect --group cooks max-latency=0s..1s # No order waits.</pre>
<div slot="change"><b>Speed</b> <span slot="about">Orders cooked each second.</span>
<span slot="choice">1/s</span>
<span slot="choice" data-set="@cook --rate 10/s">10/s</span>
<span slot="cost">It needs a larger stove.</span></div>
<div slot="change"><b>Stop a broker</b>
<span slot="choice">No</span>
<span slot="choice" data-run="@response stop C">C</span>
<span slot="cost">One replica is gone.</span></div>
</klog-playground>
`;

function run(files, ...args) {
  const cwd = makeFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  return runCommand(args, { cwd });
}

ciTest("check names the choice that solves an incident, in HTML, Markdown and MDX", () => {
  const mdx = INCIDENT.replace(/(<pre.*>)([^<]*)/g, "$1{`$2`}")
    .replaceAll("<b>", "\n<b>").replaceAll("</div>", "\n</div>");
  const files = { "a.html": INCIDENT, "b.md": `# Late\n\n${INCIDENT}`, "c.mdx": mdx };
  const { status, stdout, stderr } = run(files, "check", ".", "--strict");
  assert.deepEqual(stderr.trim().split("\n"), ["a.html:17", "b.md:19", "c.mdx:18"]
    .map((place) => `${place}: note: "Speed: 10/s" solves the incident`));
  assert.equal(stdout, "checked 3 incidents: 0 errors, 0 warnings\n");
  assert.equal(status, 0);
});

ciTest("the manual's incident passes the check", () => {
  const { status, stderr } = run({ "a.md": EXAMPLE }, "check", ".", "--strict");
  assert.equal(status, 0, stderr);
});

ciTest("check finds a fix of two changes, if the limit allows it", () => {
  const page = INCIDENT.replace("load 3/s", "load 1/s # @load")
    .replace("@response stop C", "@load load 3/s");
  const { status, stderr } = run({ "a.html": page }, "check", ".", "--strict");
  assert.match(stderr, /:17: note: "Speed: 10\/s" with "Stop a broker: C" solves the incident/);
  assert.equal(status, 0);
  const limited = run({ "a.html": page.replace('changes="2"', 'changes="1"') }, "check", ".");
  assert.match(limited.stderr, /no single choice \(data-max-changes is 1\) meets the goal/);
});

ciTest("check warns of two choices that cannot run together", () => {
  const page = INCIDENT.replace("--rate 10/s", "--rate 10/s session.timeout.ms=10000")
    .replace('data-run="@response stop C"', 'data-set="@cook group.protocol=consumer"');
  const { status, stderr } = run({ "a.html": page }, "check", ".");
  assert.match(stderr, /:17: warning: "Speed: 10\/s" with "Stop a broker: C": the two cannot run/);
  assert.equal(status, 0);
});

ciTest("check reports each mistake in an incident at its line", () => {
  const mistakes = [
    ['"4s"', '"soon"', /:2: .*soon/],
    ['"4s"', '"1s"', /:2: warning: the incident opens before its symptom/],
    ['"lag"', '"lga"', /:2: .*lga/],
    ["data-charts", "data-chart", /:2: warning: an alert ignores "data-chart"/],
    ["<klog-playground", '<klog-playground data-max-changes="1"', /:1: warning: data-max-changes/],
    ["wait 6s", "wiat 6s", /:9: .*wiat/],
    ["handled-count", "handeld-count", /:13: .*handeld/],
    ["expect --group", "--group", /:13: not a command: write `expect --group/],
    ["--rate 10/s", "--rate 2/s", /:13: no single choice/],
    ["@cook --rate", "@chef --rate", /:17: "Speed: 10\/s": .*@chef/],
    ["stop C", "stop Z", /:21: "Stop a broker: C": /],
    ["stop C", "stop C\\n@response stop B", /:21: warning: \\n in data-run/],
    ["One replica is gone.", "", /:21: .*cost/],
    [' slot="alert"', "", /:15: .*alert/],
    ['"change">', '"change" data-set="@cook a=1">', /:15: data-set works only/],
    ["--rate 10/s", "{{ fix }}", /:1: warning: .*computes data-set/],
  ];
  const files = mistakes.map(([from, to], i) => [`${i}.html`, INCIDENT.replace(from, to)]);
  const { status, stderr } = run(Object.fromEntries(files), "check", ".");
  for (const [i, [, , message]] of mistakes.entries()) {
    assert.match(stderr, new RegExp(`^${i}\\.html${message.source}`, "m"));
  }
  assert.equal(status, 1);
});

ciTest("render draws an incident at its alert, without its hidden fault or its future", () => {
  const page = INCIDENT.replace("load 3/s", "load 3/s\nslow B 300ms\nstop C");
  const files = { "a.html": page, "b.html": page.replace("wait 6s", "wait 1s\nstop A\nwait 5s") };
  const { stdout, stderr } = run(files, "render", "a.html");
  assert.equal(stderr, "");
  assert.match(stdout, /<title[^>]*>Orders are late\./);
  assert.match(stdout, /broker B/);
  assert.doesNotMatch(stdout, /slow|300 ms|power|undefined/i);
  assert.match(stdout, /not running/);
  assert.equal(run(files, "render", "b.html").stdout, stdout);
  assert.equal(run(files, "render", "a.html", "--view", "timeline").status, 2);
});
