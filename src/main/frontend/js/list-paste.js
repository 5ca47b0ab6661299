// Spreadsheet cells that are pasted into a list fill its rows from that cell on. The server reads them.
import { press } from "./row-actions.js";

const SPANS = new Set(["colspan", "rowspan"]);

document.addEventListener("paste", (event) => {
  // A drop-down list or a checkbox has the focus without being the event's target.
  const cell = event.target.closest?.(".hf-cell, .hf-paste") ? event.target : document.activeElement;
  const panel = cell?.name && cell.closest(".hf-cell, .hf-paste")?.closest(".hf-list-set").querySelector(".hf-paste");
  if (!panel || !event.clipboardData) {
    return;
  }
  const html = tablesOf(event.clipboardData);
  // The box holds only plain text, so a table that needs its HTML is added at once.
  if (panel.contains(cell) ? html && cell.matches("textarea") : isForServer(event.clipboardData, cell)) {
    event.preventDefault();
    press(panel.querySelector("[value^='import:']"), { cell, text: html ?? event.clipboardData.getData("text/plain") });
  }
});

/**
 * The copied HTML, if its plain text would lose the table: merged cells shift the columns, and a cell's paragraphs look like rows.
 * Its formatting is removed, because that can be many times the size of the text.
 */
function tablesOf(clipboard) {
  const { body } = new DOMParser().parseFromString(clipboard.getData("text/html"), "text/html");
  const cells = [...body.querySelectorAll("td, th")];
  if (!cells.some((it) => (it.rowSpan * it.colSpan > 1 && !overflows(it)) || it.querySelector("p + p, div + div, li, br"))) {
    return undefined;
  }
  body.querySelectorAll("style, script, svg").forEach((it) => it.remove());
  for (const element of body.querySelectorAll("*")) {
    const isNeeded = (name) => SPANS.has(name) || (name === "style" && overflows(element));
    element.getAttributeNames().forEach((name) => isNeeded(name) || element.removeAttribute(name));
  }
  return `<div>${body.innerHTML}</div>`;
}

/** Excel marks a span that only gives a long text room, and is no merged cell. */
function overflows(cell) {
  return cell.getAttribute("style")?.includes("mso-ignore");
}

/** Paragraphs and Word's bullets stay in a field for longer texts. A table's column goes down the rows. */
function isForServer(clipboard, cell) {
  const lines = (clipboard?.getData("text/plain") ?? "").trim().split(/\r?\n/);
  if (cell.matches("select, [type=date], [type=checkbox], [type=radio]")) {
    return lines[0] !== ""; // browsers paste nothing into these
  }
  if (!cell.matches("textarea")) {
    return lines.length > 1 || lines[0].includes("\t");
  }
  const withoutBullet = lines[0].replace(/^(\P{L}{1,4}|\p{L}[.)]?)\t/u, "");
  return withoutBullet.includes("\t") || (lines.length > 1 && /<t[dr][\s>]/i.test(clipboard.getData("text/html")));
}

// Undoing a paste, or reading it again, would also undo what was written after it.
for (const type of ["input", "change", "hito:moved"]) {
  document.addEventListener(type, ({ target }) => target.closest?.(".hf-rows")?.parentElement.querySelector(".hf-undo")?.remove());
}
