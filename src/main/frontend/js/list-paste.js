// Spreadsheet cells that are pasted into a list fill its rows from that cell on. The server reads them.
import { press } from "./row-actions.js";

document.addEventListener("paste", (event) => {
  // A drop-down list or a checkbox has the focus without being the event's target.
  const cell = event.target.closest?.(".hf-cell") ? event.target : document.activeElement;
  if (!cell?.name || !panelOf(cell) || !isForServer(event.clipboardData, cell)) {
    return;
  }
  event.preventDefault();
  const text = wordTables(event.clipboardData) ?? event.clipboardData.getData("text/plain");
  press(panelOf(cell).querySelector("[value^='import:']"), { cell, text });
});

function panelOf(cell) {
  return cell.closest(".hf-cell")?.closest(".hf-list-set").querySelector(".hf-paste");
}

/**
 * Word's plain text does not tell the lines of a cell from rows, so its HTML is read instead and such cells are quoted.
 * The text around the tables is kept, so that the server takes it or names it.
 */
function wordTables(clipboard) {
  const html = clipboard.getData("text/html");
  const body = /<p[\s>]/i.test(html) ? new DOMParser().parseFromString(html, "text/html").body : null;
  if (!body?.querySelector("table :is(p + p, p br)")) {
    return undefined;
  }
  const parts = [];
  const outside = body.ownerDocument.createRange();
  outside.selectNodeContents(body);
  for (const table of body.querySelectorAll("table:not(table table)")) {
    outside.setEndBefore(table);
    parts.push(linesOf(outside.cloneContents()), table.caption ? linesOf(table.caption) : [], rowsOf(table));
    outside.setStartAfter(table);
  }
  outside.setEnd(body, body.childNodes.length);
  return [...parts.flat(), ...linesOf(outside.cloneContents())].join("\n");
}

/** The rows as tab-separated values. A merged cell has its text in the first place that it covers. */
function rowsOf(table) {
  const grid = [...table.rows].map(() => []);
  [...table.rows].forEach((row, top) => {
    let left = 0;
    for (const cell of row.cells) {
      while (grid[top][left] !== undefined) {
        left++;
      }
      for (const covered of grid.slice(top, top + cell.rowSpan)) {
        covered.length = Math.max(covered.length, left + cell.colSpan);
        covered.fill("", left, left + cell.colSpan);
      }
      const text = linesOf(cell).join("\n");
      grid[top][left] = text.includes("\n") ? `"${text.replaceAll('"', '""')}"` : text;
    }
  });
  return grid.map((cells) => cells.join("\t"));
}

function linesOf(node) {
  return textOf(node).split("\n").map((line) => line.replace(/\s+/g, " ").trim()).filter(Boolean);
}

function textOf(node) {
  if (node.nodeType === Node.TEXT_NODE) {
    return node.data.replace(/\s+/g, " ");
  }
  const text = node.matches?.("style, script, title") ? "" : [...node.childNodes].map(textOf).join("");
  return node.matches?.("p, br, div, li, td, th, h1, h2, h3, h4, h5, h6") ? `\n${text}\n` : text;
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
