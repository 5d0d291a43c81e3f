// An incident's printed charts, which Go draws, agree with those on the screen.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";

import { chooseCharts } from "../../ui/evidence/catalogue.js";
import { readChart } from "../../ui/evidence/readings.js";
import { Recording } from "../../ui/player/recording.js";
import "../support/controls.js";
import { dist } from "../support/dist.js";

const PRINTED = /<p class="spark">[^<]*?([\d.,]+)[^\d<]*<svg[^]*?"spark-main" d="M([^"]+)"/g;

test("each printed chart has the peak and the points of the live one", () => {
  const kinds = new Set();
  for (const name of readdirSync(join(dist, "en")).filter((each) => /^on-call-/.test(each))) {
    const html = readFileSync(join(dist, "en", name), "utf8");
    const runs = readFileSync(join(dist, "en", /data-runs="([^"]+)"/.exec(html)[1]));
    const [{ story, steps, incident }] = JSON.parse(gunzipSync(runs));
    const shown = { recording: new Recording(story, steps), untilMs: incident.alertMs };
    const charts = chooseCharts(/data-charts="([^"]+)"/.exec(html)[1].split(" "), []);
    for (const [i, [, printedPeak, path]] of [...html.matchAll(PRINTED)].entries()) {
      const where = `${name} ${charts[i].name}`;
      const curves = readChart(charts[i], shown, 1000).lines.map(({ own }) => own);
      const peak = Math.max(...curves.map((curve) => curve.peak.value));
      assert.equal(Number(printedPeak.replaceAll(",", "")), Math.round(10 * peak) / 10, where);
      const points = path.split(" ").slice(1).map((point) => point.split(",").map(Number));
      const isPrinted = ({ samples }) => points.every(([second, y]) => {
        const value = samples.find(({ ms }) => ms === second * 1000)?.value ?? 0;
        return y === 100 - Math.round(100 * Math.max(value, 0) / (peak || 1));
      });
      assert.ok(curves.some(isPrinted), where);
      kinds.add(charts[i].kind);
    }
  }
  assert.ok(kinds.has("rate") && kinds.has("level"));
});
