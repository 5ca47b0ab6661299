// Spreadsheet cells that are pasted into a list fill its rows from that cell on. The server reads them.
document.addEventListener("paste", (event) => {
  // A drop-down list or a checkbox has the focus without being the event's target.
  const cell = event.target.closest?.(".hf-cell") ? event.target : document.activeElement;
  if (!cell?.name || !panelOf(cell) || !isForServer(event.clipboardData, cell)) {
    return;
  }
  event.preventDefault();
  const { form } = cell;
  const text = tableWithParagraphs(event.clipboardData) ?? event.clipboardData.getData("text/plain");
  const send = () => sendPasted(cell, text);
  if (form.ariaBusy) {
    form.addEventListener("hito:rows", send, { once: true });
  } else {
    send();
  }
});

function panelOf(cell) {
  return cell.closest(".hf-cell")?.closest(".hf-list-set").querySelector(".hf-paste");
}

/** The cell may have been replaced since, so its list is looked up again. */
function sendPasted(cell, text) {
  const panel = document.getElementById(cell.closest(".hf-list-set").id).querySelector(".hf-paste");
  panel.querySelector("textarea").value = text;
  panel.querySelector("[name=_cell]")?.remove();
  panel.append(Object.assign(document.createElement("input"), { type: "hidden", name: "_cell", value: cell.name }));
  panel.closest("form").requestSubmit(panel.querySelector("button"));
}

/** Word's plain text does not tell a cell's paragraphs from rows, so they are taken from its HTML and quoted. */
function tableWithParagraphs(clipboard) {
  const html = clipboard.getData("text/html");
  const table = /<\/p>\s*<p[\s>]/i.test(html) ? new DOMParser().parseFromString(html, "text/html").querySelector("table") : null;
  if (!table?.querySelector("p + p")) {
    return undefined;
  }
  const written = (cell) => {
    const paragraphs = cell.querySelector("p") ? [...cell.querySelectorAll("p")] : [cell];
    const text = paragraphs.map((it) => it.textContent.replace(/\s+/g, " ").trim()).filter(Boolean).join("\n");
    return (text.includes("\n") ? `"${text.replaceAll('"', '""')}"` : text) + "\t".repeat(cell.colSpan - 1);
  };
  return [...table.rows].map((row) => [...row.cells].map(written).join("\t")).join("\n");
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
