// A link with data-edit swaps its row for the form of the linked page. The server gets the same requests as from that page.
import htmx from "htmx.org";
import { agreed } from "./confirm.js";
import { remember } from "./form-patch.js";
import { formParts } from "./row-form.js";
import { fetchPage, refreshRows } from "./row-refresh.js";

const template = document.getElementById("row-editor");
/** Only one row is open at a time. */
let editor;
let queue = Promise.resolve();

/** Opening, saving and cancelling wait for each other, so that a form never opens with values that are about to change. */
function enqueue(step) {
  queue = queue.then(step).catch(window.reportError);
}

document.addEventListener("click", (event) => {
  const link = event.target.closest(":is(tr, li) a[data-edit]");
  if (link && template && !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)) {
    event.preventDefault();
    const row = link.closest("tr, li");
    enqueue(() => open(row, link));
  } else if (event.target.closest("[data-edit-cancel]")) {
    enqueue(goBack);
  }
});

// On the window, so that a list of suggestions gets the key first.
window.addEventListener("keydown", (event) => {
  if (event.key === "Escape" && !event.defaultPrevented && !event.isComposing && editor?.panel.contains(event.target)) {
    enqueue(goBack);
  }
});

window.addEventListener("submit", (event) => {
  if (event.defaultPrevented || !editor?.panel.contains(event.target)) return;
  event.preventDefault();
  const { panel } = editor;
  if (panel.ariaBusy) return;
  panel.ariaBusy = "true";
  enqueue(async () => {
    if (panel.isConnected) await save(event.target, event.submitter);
    panel.ariaBusy = null;
  });
});

async function open(row, link) {
  if (row.hidden) return;
  if (editor?.panel.isConnected && editor.changed && !(await agreed(template.dataset.discard))) return editor.panel.focus();
  row.ariaBusy = "true";
  const response = await fetchPage(link.href);
  row.ariaBusy = null;
  // The page itself explains why it has no form.
  if (!response?.form || response.redirected) return location.assign(link.href);
  const top = row.getBoundingClientRect().top;
  await cancel();
  window.scrollBy({ top: row.getBoundingClientRect().top - top, behavior: "instant" });

  const panel = copyOf(".row-editor");
  panel.firstElementChild.textContent = link.ariaLabel ?? link.textContent;
  panel.addEventListener("input", () => (editor.changed = true));
  editor = { row, panel, href: link.href, holder: holderOf(panel, row) };
  row.after(editor.holder);
  row.hidden = true;
  show(response.form);
  panel.scrollIntoView({ block: "nearest" });
  (panel.querySelector("input:not([type=hidden], [readonly]), select, textarea") ?? panel).focus();
}

function holderOf(panel, row) {
  const holder = Object.assign(document.createElement(row.tagName), { className: "is-editing" });
  const colSpan = [...(row.cells ?? [])].reduce((sum, cell) => sum + cell.colSpan, 0);
  (row.cells ? Object.assign(holder.insertCell(), { colSpan }) : holder).append(panel);
  return holder;
}

function show(form) {
  const body = editor.panel.lastElementChild;
  editor.draft = form.querySelector("[name=_action][value=discard]") && form;
  editor.beforeQuestion = form.matches("#confirmation") && (editor.beforeQuestion || [...body.children]);
  body.replaceChildren();
  body.append(formParts(form, copyOf("[data-edit-cancel]")));
  body.querySelectorAll(".hf-form").forEach((fields) => remember(fields));
  htmx.process(body);
  body.dispatchEvent(new Event("hito:rows", { bubbles: true }));
}

async function save(form, button) {
  const data = new FormData(form);
  // Chrome 111 ignores a button that is given to the constructor.
  if (button?.name) data.append(button.name, button.value);
  // Enter presses a hidden button, which on a page only redraws the form.
  if (data.get("_action") === "refresh" && button.ariaHidden) data.set("_action", "complete");
  const body = form.enctype === "multipart/form-data" ? data : new URLSearchParams(data);
  const response = await fetchPage(button?.getAttribute("formaction") ?? form.getAttribute("action"), body);
  const refusal = response?.page.querySelector("#notices .notice.is-bad p, .trouble .lead");
  if (response?.redirected && response.ok && !refusal) return finish(response);
  if (response?.form && !response.redirected) {
    show(response.form);
  } else {
    const failure = copyOf(".row-failure");
    failure.role = "alert";
    if (refusal) failure.textContent = refusal.textContent;
    form.querySelector(".row-failure")?.remove();
    form.prepend(failure);
  }
  // Leaving the page has to ask again, because the input is still unsaved.
  editor.panel.querySelector("form").dispatchEvent(new Event("input", { bubbles: true }));
  const message = editor.panel.querySelector("[role=alert]") ?? editor.panel.querySelector(".notice") ?? editor.panel;
  message.tabIndex = -1;
  message.focus();
}

async function finish(response) {
  const { row } = editor;
  const notices = [...response.page.querySelectorAll("#notices .notice p")].map((it) => it.textContent);
  document.querySelectorAll(".row-saved:not(.is-stale)").forEach((it) => it.remove());
  row.querySelector(".row-saved")?.remove();
  const current = await refreshRows(row, response);
  const status = copyOf(".row-saved");
  status.classList.toggle("is-stale", !current);
  (row.querySelector(":scope > :is(th, div, td:not(.list-select))") ?? row).append(status);
  close();
  // Screen readers announce only a change in a region that is already there.
  setTimeout(() => (status.textContent = [...notices, current ? "" : template.dataset.stale].join(" ")), 50);
}

/** Declining a confirmation returns to what was typed. */
function goBack() {
  if (!editor?.beforeQuestion) return cancel();
  editor.panel.lastElementChild.replaceChildren(...editor.beforeQuestion);
  editor.beforeQuestion = false;
  editor.panel.focus();
}

/** The server keeps a refused form as a draft, which would come back when the row is opened again. */
async function cancel() {
  if (!editor) return;
  const { draft } = editor;
  close();
  if (draft) {
    const body = new FormData(draft);
    body.set("_action", "discard");
    await fetchPage(draft.getAttribute("action"), body);
  }
}

function close() {
  const { row, holder, href } = editor;
  editor = undefined;
  holder.remove();
  row.hidden = false;
  const links = [...row.querySelectorAll("a[data-edit]")];
  (links.find((it) => it.href === href) ?? links[0])?.focus();
}

function copyOf(selector) {
  return document.importNode(template.content.querySelector(selector), true);
}
