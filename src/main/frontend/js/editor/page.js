import { csrf } from "../csrf.js";

export const page = document.querySelector("[data-editor]");
export const canvas = page.querySelector(".editor-canvas");
/** The file's content, its English texts, its protected ids and the labels of the editors. */
export const settings = JSON.parse(page.dataset.editor);

const status = page.querySelector("[data-status]");
const saveButton = page.querySelector("[data-action=save]");
let changes = 0;
let savedChanges = 0;

/** Translates a label of the bpmn.io libraries, whose key is its English text in kebab-case. */
export function translate(template, values = {}) {
  const key = (template ?? "").toLowerCase().match(/[a-z]+/g)?.join("-");
  const label = settings.labels[key]?.concat(/:? ?$/.exec(template)[0]);
  return (label ?? template)?.replace(/{(\w+)}/g, (placeholder, name) => values[name] ?? placeholder);
}

export function markChanged() {
  changes++;
  status.textContent = status.dataset.unsaved;
}

/** Connects an editor to the toolbar. It has `open`, `content` and `commandStack`, and may have `showProblems` and `select`. */
export async function start(editor) {
  try {
    await editor.open(settings.content);
  } catch {
    showFailure("unreadable");
    return;
  }
  const actions = {
    save: () => save(editor),
    undo: () => editor.commandStack().undo(),
    redo: () => editor.commandStack().redo(),
    download: async () => download(await editor.content()),
  };
  for (const button of page.querySelectorAll("[data-action]")) {
    button.disabled = false;
    button.addEventListener("click", actions[button.dataset.action]);
  }
  page.addEventListener("click", ({ target }) => target.dataset.problem && editor.select?.(target.dataset.problem));
  window.addEventListener("beforeunload", (event) => changes !== savedChanges && event.preventDefault());
  showProblems(editor);
}

/** Saves without leaving the page, so the work stays in the editor whatever the server answers. */
async function save(editor) {
  if (saveButton.ariaDisabled) {
    return;
  }
  saveButton.ariaDisabled = "true";
  status.textContent = status.dataset.saving;
  showFailure(null);
  const check = page.querySelector("#draft-check");
  const sentChanges = changes;
  try {
    const body = new URLSearchParams({ content: await editor.content(), english: JSON.stringify(settings.english), version: check.dataset.version });
    const response = await fetch(location.href, { method: "POST", body, headers: csrf(), redirect: "manual" });
    if (response.ok) {
      check.replaceWith(new DOMParser().parseFromString(await response.text(), "text/html").querySelector("#draft-check"));
      savedChanges = sentChanges;
      showProblems(editor);
    } else {
      showFailure({ 400: "rejected", 409: "stale", 413: "rejected", 422: "rejected" }[response.status] ?? "failed");
    }
  } catch {
    showFailure("failed");
  }
  const saved = changes === savedChanges && !check.isConnected;
  status.textContent = saved ? status.dataset.saved : status.dataset.unsaved;
  saveButton.ariaDisabled = null;
}

function showProblems(editor) {
  editor.showProblems?.([...page.querySelectorAll("[data-problem]")].map((problem) => problem.dataset.problem));
}

function showFailure(kind) {
  for (const message of page.querySelectorAll("[data-failure]")) {
    message.hidden = message.dataset.failure !== kind;
  }
}

function download(content) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  link.download = settings.file.split("/").pop();
  link.click();
  URL.revokeObjectURL(link.href);
}
