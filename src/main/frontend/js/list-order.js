// Moves the rows of a list without asking the server. Without this script, the same controls load the page again.
const NUMBERED = ["id", "name", "for", "aria-describedby", "aria-labelledby", "data-depends-on", "data-names", "data-mistake"];

document.addEventListener("click", (event) => {
  const button = event.target.closest?.(".hf-row-actions > button");
  const step = { up: -1, down: 1 }[button?.value.split(":")[0]];
  if (step) {
    event.preventDefault();
    move(button, (index) => index + step);
  }
});

document.addEventListener("keydown", (event) => {
  const step = event.altKey && { ArrowUp: -1, ArrowDown: 1 }[event.key];
  // Alt and an arrow open a drop-down list or a date picker.
  if (step && event.target.closest?.(".has-own-rows > .hf-row") && !event.target.matches("select, [type=date]")) {
    event.preventDefault();
    move(event.target, (index) => index + step);
  } else if (event.key === "Enter" && event.target.matches?.(".hf-position")) {
    event.preventDefault();
    moveToTyped(event.target);
  }
});

// A position is no answer, so nothing is saved until it is complete.
document.addEventListener("input", (event) => event.target.matches?.(".hf-position") && event.stopPropagation(), true);
document.addEventListener("change", (event) => event.target.matches?.(".hf-position") && moveToTyped(event.target));

function moveToTyped(position) {
  const typed = position.value.trim();
  move(position, (index) => (/^\d+$/.test(typed) ? Number(typed) - 1 : index));
}

function move(control, target) {
  const row = control.closest(".hf-row");
  const list = row.closest(".hf-list-set");
  const rows = [...row.parentElement.querySelectorAll(":scope > .hf-row")];
  const from = rows.indexOf(row);
  // While the server adds or removes a row, its answer would undo the move.
  const to = control.form?.ariaBusy ? from : Math.max(0, Math.min(target(from), rows.length - 1));
  row.querySelector(".hf-position").value = to + 1;
  if (to === from) {
    return;
  }
  // The others move around the row, so that it keeps the focus.
  const passed = to < from ? rows.slice(to, from) : rows.slice(from + 1, to + 1);
  row[to < from ? "after" : "before"](...passed);
  renumber(list, [[row, to], ...passed.map((other) => [other, rows.indexOf(other) + Math.sign(from - to)])]);
  followNumbers(list, rows);
  row.scrollIntoView({ block: "nearest" });
  list.querySelector("[data-list-status]").textContent = `${list.dataset.moved} ${to + 1}`;
  row.dispatchEvent(new Event("hito:moved", { bubbles: true }));
  row.closest("form").dispatchEvent(new Event("hito:rows", { bubbles: true }));
}

/** Texts that refer to other rows by number, such as "1, 3", go on referring to the same rows. */
function followNumbers(list, before) {
  const now = [...list.querySelectorAll(".hf-row")];
  for (const field of list.querySelectorAll("[data-row-numbers]")) {
    field.value = field.value.replace(/\d+/g, (number) => now.indexOf(before[number - 1]) + 1 || number);
  }
}

export function renumber(list, moved) {
  // Radio buttons that share a name for a moment would clear each other.
  const checked = [...list.querySelectorAll("[type=radio]:checked")];
  const name = new RegExp(`(${list.dataset.list}\\[)\\d+`, "g");
  const id = new RegExp(`(${list.id}-)\\d+`, "g");
  for (const [row, index] of moved) {
    for (const element of [row, ...row.querySelectorAll(":not(option, svg, use)")]) {
      const isControl = element.name === "_shown" || element.name === "_action";
      for (const attribute of (isControl ? [...NUMBERED, "value"] : NUMBERED).filter((it) => element.hasAttribute(it))) {
        const renumbered = (_, prefix) => prefix + index;
        element.setAttribute(attribute, element.getAttribute(attribute).replace(name, renumbered).replace(id, renumbered));
      }
    }
    row.querySelector(".hf-position").value = index + 1;
    row.querySelector("[data-row-number]").textContent = index + 1;
  }
  checked.forEach((radio) => (radio.checked = true));
}
