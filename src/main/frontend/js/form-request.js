// Sends every request of a form, and gives it a time limit.
import { csrf } from "./csrf.js";

/** How long a request may go without sending or receiving anything. The server needs longer to check or read a file. */
const LIMIT = 30000;
const FILE_LIMIT = 120000;

/**
 * Posts the body, or gets the address if there is none. The result has `status` 0 if no response came in time, and is `failed`
 * if the same request may succeed later.
 *
 * @param keepalive whether the request has to outlive the page
 */
export async function request(address, { body, accept = "text/html", keepalive = false, headers } = {}) {
  const options = { method: body ? "POST" : "GET", body, keepalive, headers: { ...csrf(), Accept: accept, ...headers } };
  const { status = 0, url, text = "" } = await (keepalive ? beyondPage : withProgress)(address, options).catch(() => ({}));
  return {
    status,
    url,
    text,
    ok: status >= 200 && status < 300,
    failed: status === 0 || status === 429 || status >= 500,
    redirected: status !== 0 && url !== new URL(address, location.href).href.split("#")[0],
    page: () => new DOMParser().parseFromString(text, "text/html"),
  };
}

async function beyondPage(address, options) {
  const response = await fetch(address, { ...options, signal: AbortSignal.timeout(LIMIT) });
  return { status: response.status, url: response.url, text: await response.text() };
}

/** Unlike fetch, XMLHttpRequest reports the progress of an upload. */
function withProgress(address, { method, body, headers }) {
  const limit = [...(body?.values() ?? [])].some((value) => value.size) ? FILE_LIMIT : LIMIT;
  const xhr = new XMLHttpRequest();
  let timer;
  xhr.onloadstart = xhr.onprogress = xhr.upload.onprogress = () => {
    clearTimeout(timer);
    timer = setTimeout(() => xhr.abort(), limit);
  };
  return new Promise((resolve) => {
    xhr.onloadend = () => resolve({ status: xhr.status, url: xhr.responseURL, text: xhr.responseText });
    xhr.open(method, address);
    Object.entries(headers).forEach((header) => xhr.setRequestHeader(...header));
    xhr.send(body);
  }).finally(() => clearTimeout(timer));
}

/** The values of a form, without its chosen files. */
export function typedValues(form) {
  return new URLSearchParams([...new FormData(form)].filter(([, value]) => !(value instanceof File)));
}

/** The body with which the server applies one action to a form. */
export function bodyFor(form, action) {
  const body = form.enctype === "multipart/form-data" ? new FormData() : new URLSearchParams();
  typedValues(form).forEach((value, name) => body.append(name, value));
  body.set("_action", action);
  return body;
}
