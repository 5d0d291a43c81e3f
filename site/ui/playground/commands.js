// The line that each button appends to the script, given the state that the script ends in.

import { formatKey, formatRecord, isCompacted, replicasOf } from "./script.js";

/** @import { Broker, Model } from "./model.js" */

/** The fields and menus beside the buttons, with their first values. */
export const FIELDS = { record: "", acks: "", stage: "answer", batch: "1", bytes: "30", broker: "A",
  duration: "10s", step: "cleaned", offset: "0", "max-bytes": "", "min-bytes": "1" };

export const STAGES = ["receive", "assign", "page-cache", "sync", "publish", "answer"];

/** @type {Record<string, string[]>} */
export const MENUS = {
  stage: STAGES,
  duration: ["500ms", "10s", "31s", "1h", "25h", "8d"],
  step: ["cleaned", "swap", "deleted", "done"],
};

/**
 * Reports whether a button belongs to a script's subject. Others are hidden, not just disabled.
 * @param {string} name
 * @param {string} script
 * @param {string[]} controls
 */
export function applies(name, script, controls) {
  if (/^(replicate.*|isolate|heal|elect.*)$/.test(name)) return replicasOf(script) > 1;
  if (/^compact/.test(name)) return isCompacted(script);
  return !/^(poll|process|commit)$/.test(name) || controls.includes("consumer")
    || /^\s*consumer\b/im.test(script);
}

/**
 * Returns each button's line; false if it cannot work now.
 * @param {string} script
 * @param {Model} model after the script; empty until the engine has run it
 * @param {typeof FIELDS} fields broker is "" without its menu
 * @returns {Record<string, string | false>}
 */
export function commands(script, { step, cluster, brokers, leader, sends, ...model }, fields) {
  const { record, stage, bytes, duration, offset } = fields;
  const acks = fields.acks && ` --acks ${fields.acks}`;
  const send = `send ${formatRecord(record, script)}${acks}`;
  const key = formatKey(record.split("=")[0] || ([...sends.values()]
    .flatMap(({ records = [] }) => records).findLast((each) => each.key !== null)?.key ?? ""));
  const isCount = (/** @type {string} */ text) => /^\d{1,9}$/.test(text);

  const chosen = brokers.get(fields.broker);
  const broker = chosen ?? leader;
  const on = cluster && chosen ? ` ${chosen.name}` : "";
  const isReachable = (/** @type {Broker} */ { up, isolated }) => up && !isolated;
  const followers = (chosen ? [chosen] : [...brokers.values()])
    .filter((each) => each !== leader && isReachable(each)).map(({ name }) => name);
  const inSync = followers.find((name) => cluster?.isr.includes(name));
  const consumer = [...script.matchAll(/^\s*consumer[ \t]+([^\s#]+)/gim)].at(-1)?.[1];
  const canCompact = leader.up && isCompacted(script);
  const [maxBytes, minBytes] = [fields["max-bytes"], fields["min-bytes"]];
  return {
    "send": send,
    "delete": key !== "" && `delete ${key}${acks}`,
    "drop-request": `${send} --drop request`,
    "drop-ack": `${send} --drop ack`,
    "new-epoch": `${send} --epoch ${(model.producer?.epoch ?? 0) + 1}`,
    "retry": /^\s*(send|delete)\b/im.test(script) && "resend",
    "retry-any": sends.size > 0 && `resend ${sends.has(Number(fields.batch)) ? fields.batch : 1}`,
    "crash-after": leader.up && `${send} --crash-after ${stage}`,
    "replicate": !!cluster && isReachable(leader) && "replicate",
    "replicate-one": isReachable(leader) && followers.length > 0 && `replicate ${followers[0]}`,
    "crash": broker.up && `crash${on}`,
    "tear": !(step && leader.up) && `tear ${bytes}`,
    "restart": `restart${on}`,
    "restart-no-truncate": `restart${on} --no-truncate`,
    "fsync": broker.up && `fsync${on}`,
    "isolate": !!cluster && !broker.isolated && `isolate ${broker.name}`,
    "heal": broker.isolated && `heal ${broker.name}`,
    "elect": !!inSync && `elect ${inSync}`,
    "elect-unclean": followers.length > 0 && `elect ${followers[0]} --unclean`,
    "roll": leader.up && "roll",
    "compact": canCompact && "compact",
    "compact-crash": canCompact && `compact --crash-after ${fields.step}`,
    "retain": leader.up && "retain",
    "fetch": `fetch ${leader.logStart}`,
    "fetch-from": isCount(offset) && isCount(maxBytes || "0")
      && `fetch ${offset}${maxBytes && ` --max-bytes ${maxBytes}`}`,
    "fetch-wait": isCount(minBytes)
      && `fetch ${leader.highWatermark} --min-bytes ${minBytes} --max-wait 10s`,
    "poll": !!consumer && "poll",
    "process": !!model.consumers.get(consumer ?? "")?.polled.length && "process",
    "commit": !!consumer && "commit",
    "consumer": `consumer ${consumer ?? "kitchen"}`,
    "lookup": leader.up && isCount(offset) && `lookup ${offset}`,
    "wait": `wait ${duration}`,
  };
}
