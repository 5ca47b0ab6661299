// Adds and removes rows and attachments in place. Without this script, the same buttons load the page again.
import htmx from "htmx.org";
import { keepFileFields } from "./attach.js";
import { csrf } from "./csrf.js";
import { clearQueue, enqueue, isRowAction } from "./form-queue.js";
import { followName, keepRow, nameAfter } from "./list-row-ids.js";
import { keepSheets, sheetOf } from "./list-sheet.js";
import { ignorePendingRefresh, parsed } from "./refresh.js";
import { reveal } from "./steps.js";
import { typedValues } from "./typed-values.js";

const plain = new WeakSet();
/** The row actions that wait or run. */
const presses = new Set();

document.addEventListener("submit", (event) => {
  const form = event.target;
  const button = event.submitter;
  if (event.defaultPrevented || plain.delete(form) || !form.querySelector("#form-fields") || !isRowAction(button)) {
    return;
  }
  event.preventDefault();
  const press = { form, content: `${typedValues(form, button)} ${sheetOf(button)?.value}` };
  if ([...presses].some((it) => it.content === press.content)) {
    return; // a double click
  }
  const findButton = follow(button);
  presses.add(press);
  form.ariaBusy = "true";
  enqueue(form, () => changeRows(form, findButton()).finally(() => {
    presses.delete(press);
    form.ariaBusy = [...presses].some((it) => it.form === form) ? "true" : null;
  }));
});

/** Returns a function that finds the button after earlier actions have replaced it, and renumbered its row. */
function follow(button) {
  const { form } = button;
  const [verb, name, ...rest] = button.value.split(":");
  const nameIn = followName(name, form);
  return () => form.querySelector(`[name=_action][value="${CSS.escape([verb, nameIn(form), ...rest].join(":"))}"]`);
}

/**
 * Resolves to an element if the user has to see the result before the form is submitted.
 *
 * @param button null if an earlier action has removed it
 */
async function changeRows(form, button) {
  if (!button) {
    return undefined;
  }
  ignorePendingRefresh();
  const fields = form.querySelector("#form-fields");
  const act = button.value;
  const data = typedValues(form, button);
  const sheet = sheetOf(button);
  const sentFile = sheet?.files[0];
  let fresh;
  try {
    fresh = await fieldsAfter(form, data, sheet);
  } catch {
    return reportOffline(button, fields.dataset.offline);
  }
  if (!fresh) {
    // once more by the plain way, so that the reader sees what the server has to say
    clearQueue(form);
    plain.add(form);
    form.requestSubmit(button);
    return undefined;
  }
  const rows = new Set([...fields.querySelectorAll(".hf-row")].map((row) => row.id));
  for (const opened of fields.querySelectorAll("details[open][id]")) {
    fresh.querySelector(`#${opened.id}`)?.setAttribute("open", "");
  }
  const since = typedSince(form, data, act, fresh);
  const hand = /^(import|carry|settle|reread|undo):/.test(act) ? undefined : inHand(fields, fresh);
  const next = document.importNode(fresh, true);
  keepFileFields(form, next, act);
  keepSheets(form, next, sentFile);
  fields.replaceWith(next);
  for (const [name, values] of since) {
    fill(form, name, values);
  }
  htmx.process(form);
  if (!hand?.(form)) {
    settle(form, act, rows);
  }
  form.dispatchEvent(new Event("hito:rows", { bubbles: true }));
  return form.querySelector(".hf-report");
}

function reportOffline(button, text) {
  const report = Object.assign(document.createElement("div"), { className: "hf-report hf-error is-offline", tabIndex: -1 });
  report.append(Object.assign(document.createElement("p"), { textContent: text }));
  button.form.querySelector(".is-offline")?.remove();
  button.closest(".hf-list-set, .hf-field").append(report);
  reveal(report);
  return report;
}

/** An attachment has an upload of its own, so the only file is the spreadsheet to import. */
function withSheet(typed, sheet) {
  const data = new FormData();
  typed.forEach((value, name) => data.append(name, value));
  if (sheet) {
    data.append(sheet.name, sheet.files[0]);
  }
  return data;
}

async function fieldsAfter(form, typed, sheet) {
  const answer = await fetch(form.getAttribute("action"), {
    method: "POST",
    body: form.enctype === "multipart/form-data" ? withSheet(typed, sheet) : typed,
    headers: csrf(),
  });
  return answer.redirected || !answer.ok ? null : parsed(await answer.text()).querySelector("#form-fields");
}

/** What was typed while the answer was on its way, by the names that its fields have in that answer. */
function typedSince(form, sent, act, fresh) {
  const typed = typedValues(form);
  const since = new Map();
  for (const name of new Set([...typed.keys(), ...sent.keys()])) {
    const values = typed.getAll(name);
    if (/^_(?!pasted\.|tick\.|carry\.)/.test(name) || String(values) === String(sent.getAll(name))) {
      continue;
    }
    keepRow(name, form, fresh, act);
    const now = nameAfter(name, form, fresh);
    if (now) {
      since.set(now, values);
    }
  }
  return since;
}

/** Whoever went on to a field meanwhile stays in it, at the same letter; gives what puts them there again. */
function inHand(fields, fresh) {
  const field = document.activeElement;
  const name = fields.contains(field) && field.name && field.type !== "submit" ? nameAfter(field.name, fields, fresh) : undefined;
  if (!name) {
    return undefined;
  }
  const at = [...fields.querySelectorAll(`[name="${CSS.escape(field.name)}"]`)].indexOf(field);
  const { selectionStart: start, selectionEnd: end } = field;
  return (form) => {
    const next = form.querySelectorAll(`[name="${CSS.escape(name)}"]`)[at];
    next?.focus({ preventScroll: true });
    if (typeof start === "number") {
      next?.setSelectionRange(start, end);
    }
    return next !== undefined;
  };
}

function fill(form, name, values) {
  form.querySelectorAll(`[name="${CSS.escape(name)}"]`).forEach((field, at) => {
    field.closest(".hf-addition")?.setAttribute("open", "");
    if (field.type === "checkbox" || field.type === "radio") {
      field.checked = values.includes(field.value);
    } else if (field.type !== "file") {
      field.value = values[at] ?? "";
    }
  });
}

/** The new row where one was added, else the list that lost one. */
function settle(form, act, rows) {
  const added = [...form.querySelectorAll(".hf-row")].find((row) => !rows.has(row.id));
  const place = act.startsWith("add:") && added
    ? added.querySelector(".hf-cell :is(input:not([type=hidden]), select, textarea)")
    : form.querySelector(".hf-report") ?? form.querySelector(`[name="_shown"][value="${CSS.escape(act.split(":")[1].replace(/\[\d+\]$/, ""))}"]`)?.closest("fieldset, .hf-field");
  place?.focus({ preventScroll: !/^(add|import|carry):/.test(act) });
}
