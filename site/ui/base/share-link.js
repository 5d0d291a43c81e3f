// The reader's script in a link.

import { checksum } from "./checksum.js";

/** A link's fragment is "share=1.CHECKSUM.BASE64URL". Released links must keep opening. */
const SHARE = /[#&]share=([^&#]*)/;

/**
 * Returns a URL without its fragment, unless that is a router's ("#/page").
 * @param {string} url
 */
export const withoutShare = (url) => url.replace(/#(?!\/).*/, "");

/**
 * @param {string} url of the page
 * @param {string} script
 */
export function shareLink(url, script) {
  const binary = Array.from(new TextEncoder().encode(script), (byte) => String.fromCharCode(byte));
  const data = btoa(binary.join("")).replace(/=+$/, "").replaceAll("+", "-").replaceAll("/", "_");
  return `${withoutShare(url)}#share=1.${checksum(script)}.${data}`;
}

/**
 * Returns the script in a link: undefined if there is none, and null if the link is damaged.
 * @param {string} url
 */
export function readShareLink(url) {
  const payload = SHARE.exec(url)?.[1];
  if (payload === undefined) return undefined;
  const [version, sum, data = ""] = payload.split(".");
  try {
    const binary = atob(data.replaceAll("-", "+").replaceAll("_", "/"));
    const script = new TextDecoder("utf-8", { ignoreBOM: true })
      .decode(Uint8Array.from(binary, (byte) => byte.charCodeAt(0)));
    return version === "1" && checksum(script) === sum ? script : null;
  } catch {
    return null;
  }
}
