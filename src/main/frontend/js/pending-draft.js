// A draft that the server has not confirmed stays in the tab's storage, so that it survives a reload and a sign-in in this tab.
import { sendDraft } from "./draft-request.js";
import { showStatus } from "./draft-status.js";
import { author } from "./session.js";

const PREFIX = "hito.pending-draft:";
const RESTORED = "hito.restored-draft";
/** A draft that was sent on leaving has arrived by then. A page that was rendered earlier may lack it. */
const IN_TRANSIT = 30000;

/** @param failed whether the draft is known not to have arrived */
export function keepPending(form, body, failed) {
  const draft = { author, url: form.dataset.autosaveUrl, action: form.getAttribute("action"), body: `${body}` };
  withStorage((storage) => storage.setItem(keyOf(form), JSON.stringify({ ...draft, failed, at: Date.now() })));
}

export function forgetPending(form) {
  withStorage((storage) => storage.removeItem(keyOf(form)));
}

function keyOf(form) {
  return PREFIX + new URL(form.getAttribute("action"), location.href).pathname;
}

/** @param form this page's form with a draft, if it still has one */
export function restorePending(form) {
  withStorage((storage) => {
    if (form && storage.getItem(RESTORED) === location.pathname) {
      showStatus(form, "restored");
    }
    storage.removeItem(RESTORED);
    for (const key of Object.keys(storage).filter((it) => it.startsWith(PREFIX))) {
      const draft = JSON.parse(storage.getItem(key));
      if (!author) {
        // The session has ended, so a draft that was sent on leaving was refused.
        storage.setItem(key, JSON.stringify({ ...draft, failed: draft.failed || Date.now() - draft.at <= IN_TRANSIT }));
      } else if (draft.author !== author || (!draft.failed && Date.now() - draft.at > IN_TRANSIT)) {
        storage.removeItem(key);
      } else if (key === PREFIX + location.pathname && !document.querySelector("#unsent, #late-input")) {
        sendAgain(key, draft, form);
      }
    }
  });
}

async function sendAgain(key, draft, form) {
  const body = new URLSearchParams(draft.body);
  form?.toggleAttribute("inert", true);
  const { state, base } = await sendDraft(draft.url, body);
  if (base !== undefined) {
    sessionStorage.removeItem(key);
    sessionStorage.setItem(RESTORED, location.pathname);
    location.replace(location.pathname + location.search);
  } else if (state === "closed" || state === "refused") {
    sessionStorage.removeItem(key);
    submitAsForm(draft.action, body);
  } else if (form) {
    form.inert = false;
    showStatus(form, state);
  }
}

/** The page that refuses the draft shows its text. */
function submitAsForm(action, body) {
  const form = Object.assign(document.createElement("form"), { method: "post", enctype: "multipart/form-data", action });
  body.set("_action", "draft");
  body.set("_csrf", document.querySelector("meta[name=csrf]").content);
  for (const [name, value] of body) {
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  }
  document.body.append(form);
  HTMLFormElement.prototype.submit.call(form);
}

function withStorage(use) {
  try {
    use(sessionStorage);
  } catch {
    // The browser blocks storage, or it is full. The page itself still has the text.
  }
}
