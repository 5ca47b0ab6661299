// Adds, removes, restores and imports rows, and removes attachments, in place. Without this script, the buttons load the page again.
import { isEditedSince, patch, snapshot } from "./form-patch.js";
import { enqueue, isRowAction } from "./form-queue.js";
import { bodyFor, request } from "./form-request.js";

const KEEPS_ANSWERS = /^(add|remove|restore|detach):/;

/** The last action, until it ends or the user types. */
let latest;
/** The button whose action loads a page. */
let leaving;

document.addEventListener("input", () => (latest = undefined));

window.addEventListener("submit", (event) => {
  const button = event.submitter;
  if (isRowAction(button) && button !== leaving) {
    event.preventDefault();
    event.stopImmediatePropagation();
    if (latest?.button !== button) {
      press(button);
    }
  }
  leaving = undefined;
}, true);

/** @param pasted the `text` that was pasted into a `cell`, for a list's button that imports */
export function press(button, pasted) {
  const { form } = button;
  const action = (latest = { button, pasted, focused: document.activeElement, value: document.activeElement.value });
  const run = () => button.isConnected && send(form, action).finally(() => latest === action && (latest = undefined));
  enqueue(form, { key: pasted?.text ?? button, run });
}

async function send(form, action) {
  const { button, pasted } = action;
  const place = button.closest(".hf-list-set, .hf-field") ?? form;
  const sent = snapshot(form);
  const body = bodyFor(form, button.value);
  const sheet = button.closest(".hf-paste")?.querySelector("[type=file]");
  if (pasted) {
    body.set("_cell", pasted.cell.name);
    body.set("_clipboard", pasted.text);
  } else if (sheet?.files.length) {
    body.set(sheet.name, sheet.files[0]);
  }
  const response = await request(form.getAttribute("action"), { body });
  const fresh = response.ok && !response.redirected && response.page().getElementById("form-fields");
  if (response.failed) {
    return { failed: true, stop: true };
  }
  if (!fresh) {
    // The same request as a page, so that the user sees what the server has to say.
    if (pasted) {
      place.querySelector(".hf-paste textarea").value ||= pasted.text;
    }
    setTimeout(() => form.requestSubmit((leaving = button)));
    return { stop: true };
  }
  if (button.matches(".hf-remove") && isEditedSince(sent, button.closest(".hf-row"))) {
    return send(form, action); // so that Undo brings back all that was typed
  }
  const focused = document.activeElement;
  const hasGoneOn = latest !== action || focused !== action.focused || focused.value !== action.value;
  const isWaiting = !hasGoneOn || focused.matches("[data-retry]");
  if (isWaiting && !pasted) {
    button.closest(".hf-addition")?.removeAttribute("open"); // the server opens it again if something is left to do
  }
  const known = new Set(place.querySelectorAll(".hf-row, .hf-removed"));
  patch(form.querySelector(".hf-form"), fresh, sent, KEEPS_ANSWERS.test(button.value) ? undefined : place);
  if (sheet && body.get(sheet.name) === sheet.files[0]) {
    sheet.value = "";
  }
  form.dispatchEvent(new Event("hito:rows", { bubbles: true }));
  if (isWaiting || !focused.isConnected) {
    focusResult(place, known);
  }
  return { stop: form.querySelector(".hf-report") };
}

/** The report, the offer to undo, the new row, or else the list or field that has changed. */
function focusResult(place, known) {
  const added = (selector) => [...place.querySelectorAll(selector)].find((it) => !known.has(it));
  const cell = added(".hf-row")?.querySelector(".hf-cell :is(input:not([type=hidden]), select, textarea)");
  const result = place.querySelector(".hf-report") ?? added(".hf-removed") ?? cell;
  const fallback = place.querySelector(":scope > [type=file]") ?? place;
  (result ?? fallback).focus({ preventScroll: !result || result.matches(".hf-removed") });
}
