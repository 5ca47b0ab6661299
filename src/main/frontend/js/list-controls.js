// Shortcuts in the lists of a form: the next row, all folded fields, and all offered rows.
// On the window, so that a field's list of suggestions gets the key first.
window.addEventListener("keydown", (event) => {
  const isPlainEnter = event.key === "Enter" && !event.defaultPrevented && !event.isComposing;
  if (isPlainEnter && event.target.matches?.(".hf-cell input:not([type=file])")) {
    event.preventDefault();
    toNextRow(event.target, event.shiftKey);
  }
});

document.addEventListener("click", ({ target }) => {
  if (target.matches?.("[data-unfold]")) {
    const open = target.getAttribute("aria-pressed") !== "true";
    target.setAttribute("aria-pressed", open);
    target.closest(".hf-list-set").querySelectorAll(".hf-row-more").forEach((fold) => (fold.open = open));
    target.scrollIntoView({ block: "nearest" });
  } else if (target.matches?.("[data-tick-all]")) {
    target.closest(".hf-offers").querySelectorAll("[type=checkbox]").forEach((box) => (box.checked = true));
  }
});

/** As in a spreadsheet, Enter goes down the column. Below the last row it adds one. */
function toNextRow(cell, back) {
  const row = cell.closest(".hf-row");
  const next = back ? row.previousElementSibling : row.nextElementSibling;
  const column = cell.name.slice(cell.name.lastIndexOf("]"));
  if (next?.matches(".hf-row")) {
    (next.querySelector(`[name$="${column}"]`) ?? next.querySelector(".hf-cell [name]:not([type=hidden])"))?.focus();
  } else if (!back) {
    const add = row.closest(".hf-list-set").querySelector(".hf-add");
    add?.focus();
    add?.click();
  }
}
