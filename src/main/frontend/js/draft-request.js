import { csrf } from "./csrf.js";
import { resumeSession } from "./session.js";

/** Browsers send no more than 64 KiB for a page that is being left. */
const KEEPALIVE_LIMIT = 60000;

export function survivesLeaving(body) {
  return body.toString().length < KEEPALIVE_LIMIT;
}

/**
 * Sends a draft. Resolves to its `state`, with a `message` from the server where it has one. The states "saved", "changed" and
 * "conflict" also have the page's next `base`.
 */
export async function sendDraft(url, body, keepalive = false) {
  const result = await post(url, body, keepalive);
  if (result.state !== "signed-out") {
    return result;
  }
  const session = await resumeSession();
  return session === "signed-in" ? post(url, body, keepalive) : { state: session };
}

async function post(url, body, keepalive) {
  let response;
  try {
    const headers = { ...csrf(), Accept: "application/json" };
    response = await fetch(url, { method: "POST", body, headers, keepalive, redirect: "manual" });
  } catch {
    return { state: "offline" };
  }
  const content = await response.json().catch(() => ({}));
  if (response.ok) {
    return { state: "saved", base: "", ...content };
  }
  return { state: stateOf(response, content.type), message: content.detail };
}

function stateOf({ status, type }, problem) {
  if (status === 401 || type === "opaqueredirect" || problem === "urn:hito:problem:csrf") {
    return "signed-out";
  }
  if ([403, 404, 409].includes(status)) {
    return "closed";
  }
  return status === 429 || status >= 500 ? "failed" : "refused";
}
