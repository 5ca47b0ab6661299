// A form is submitted only after the requests that change its fields have ended. It would otherwise be sent with outdated
// fields, and the late response would be saved as a newer draft.
import { reveal } from "./steps.js";

const ROW_ACTION = /^(add|remove|detach|import|carry|settle|reread|undo):/;

/** The requests that are running, each with its form. */
const running = new Set();
/** For each form that waits, the button that was pressed last. */
const pressed = new WeakMap();

/** Whether the button changes rows or attachments in place, without leaving the page. */
export function isRowAction(button) {
  return button?.name === "_action" && ROW_ACTION.test(button.value);
}

/**
 * @param result resolves to an element if the user has to see it first, which cancels the submission
 * @param message shown beside the button while the submission waits
 */
export function delaySubmit(form, result, message = "") {
  const request = { form, message, result: result.finally(() => running.delete(request)) };
  running.add(request);
}

// On the window and capturing, so that no other script takes the form for submitted.
window.addEventListener("submit", (event) => {
  const form = event.target;
  const requests = [...running].filter((it) => it.form === form);
  if (!requests.length || isRowAction(event.submitter)) {
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
  const waits = pressed.has(form);
  pressed.set(form, event.submitter);
  if (!waits) {
    submitAfter(form, requests);
  }
}, true);

async function submitAfter(form, requests) {
  const note = showNote(pressed.get(form), requests.find((it) => it.message)?.message);
  const results = await Promise.allSettled(requests.map((it) => it.result));
  const button = pressed.get(form);
  pressed.delete(form);
  note?.remove();
  const unseen = results.find((it) => it.value)?.value;
  if (unseen) {
    reveal(unseen);
  } else if (form.isConnected && results.every((it) => it.status === "fulfilled")) {
    form.requestSubmit(current(form, button));
  }
}

/** A response may have replaced the button with a copy. */
function current(form, button) {
  if (!button || button.isConnected) {
    return button;
  }
  return [...form.elements].find((it) => it.type === "submit" && it.name === button.name && it.value === button.value)
    ?? form.querySelector("[name=_action][value=refresh]");
}

function showNote(button, message) {
  if (!button || !message) {
    return undefined;
  }
  const note = Object.assign(document.createElement("p"), { className: "submit-note", role: "status" });
  button.parentElement.append(note);
  // A screen reader announces only text that arrives after its live region.
  requestAnimationFrame(() => (note.textContent = message));
  return note;
}
