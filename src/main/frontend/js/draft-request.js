import { request } from "./form-request.js";
import { resumeSession } from "./session.js";

/** Browsers send no more than 64 KiB for a page that is being left. Firefox before 133 sends nothing. */
const KEEPALIVE_LIMIT = 60000;

export function survivesLeaving(body) {
  return "keepalive" in Request.prototype && body.toString().length < KEEPALIVE_LIMIT;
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
  const response = await request(url, { body, keepalive, accept: "application/json" });
  const content = await new Response(response.text).json().catch(() => ({}));
  if (response.ok && !response.redirected) {
    return { state: "saved", base: "", ...content };
  }
  return { state: stateOf(response, content.type), message: content.detail };
}

function stateOf({ status, redirected, failed }, problem) {
  if (status === 401 || redirected || problem === "urn:hito:problem:csrf") {
    return "signed-out";
  }
  if (failed) {
    return status === 0 ? "offline" : "failed";
  }
  return [403, 404, 409].includes(status) ? "closed" : "refused";
}
