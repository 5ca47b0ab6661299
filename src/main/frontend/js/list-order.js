// Moves the rows of a list without asking the server. Without this script, the same controls load the page again.
import { enqueue } from "./form-queue.js";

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

/** The response to a row action or an upload has the rows in their old order, so a move waits for it. */
function move(control, target) {
  const row = control.closest(".hf-row");
  const form = row.closest("form");
  const run = () => row.isConnected && moveNow(row, target);
  form.ariaBusy ? enqueue(form, { key: row, run }) : run();
}

function moveNow(row, target) {
  const list = row.closest(".hf-list-set");
  const rows = [...row.parentElement.querySelectorAll(":scope > .hf-row")];
  const from = rows.indexOf(row);
  const to = Math.max(0, Math.min(target(from), rows.length - 1));
  row.querySelector(".hf-position").value = to + 1;
  if (to === from) {
    return;
  }
  // The others move around the row, so that it keeps the focus.
  const passed = to < from ? rows.slice(to, from) : rows.slice(from + 1, to + 1);
  row[to < from ? "after" : "before"](...passed);
  renumber(list);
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

/** Gives the rows in a place, or the row around it, the names and ids of their positions. */
export function renumber(place) {
  const around = place.closest(".hf-row[data-key]");
  // Radio buttons that share a name for a moment would clear each other.
  const checked = [...(around?.parentElement ?? place).querySelectorAll("[type=radio]:checked")];
  for (const row of around ? [around] : place.querySelectorAll(".hf-row[data-key]")) {
    const list = row.closest(".hf-list-set");
    const index = [...row.parentElement.querySelectorAll(":scope > .hf-row")].indexOf(row);
    const number = new RegExp(`(${list.dataset.list}\\[|${list.id}-)\\d+`, "g");
    for (const element of [row, ...row.querySelectorAll(":not(option, svg, use)")]) {
      const isControl = element.name === "_shown" || element.name === "_action";
      for (const name of element.getAttributeNames().filter((it) => NUMBERED.includes(it) || (isControl && it === "value"))) {
        const value = element.getAttribute(name).replace(number, (_, prefix) => prefix + index);
        if (value !== element.getAttribute(name)) {
          element.setAttribute(name, value);
        }
      }
    }
    // A position that is being typed stays, unless its row has moved.
    const position = row.querySelector(".hf-position");
    if (position.dataset.index !== `${index}`) {
      position.dataset.index = index;
      position.value = row.querySelector("[data-row-number]").textContent = index + 1;
    }
  }
  checked.forEach((radio) => (radio.checked = true));
}
