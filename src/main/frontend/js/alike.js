// What was answered in the first of many like rows is taken over into those that are still without an answer.
const LIKE = "[data-alike]";
// In a show of hands, what goes with a vote is that member's own words.
const PERSONAL = "[data-show-of-hands] [data-depends-on$='.vote']";

for (const event of ["htmx:after:settle", "hito:rows", "hito:shown"]) {
  document.addEventListener(event, offer);
}
offer();
document.addEventListener("click", (event) => {
  const button = event.target.closest?.(LIKE);
  if (button) {
    answerAlike(button.closest(".hf-list-set").querySelector(".hf-row"), button);
  }
});

/** Without this script nothing is offered. */
function offer() {
  for (const button of document.querySelectorAll(LIKE)) {
    button.hidden = false;
  }
}

function answerAlike(first, button) {
  const rows = [...first.parentElement.querySelectorAll(":scope > .hf-row")].slice(1);
  let last;
  for (const row of rows) {
    last = take(first, row) ?? last;
  }
  // once for all: whoever listens reads the whole form
  last?.dispatchEvent(new Event("input", { bubbles: true }));
  last?.dispatchEvent(new Event("change", { bubbles: true }));
  button.parentElement.querySelector("[role=status]").textContent = last ? button.dataset.alike : button.dataset.none;
}

/** Gives the last field that got an answer. */
function take(first, row) {
  let last;
  for (const field of row.querySelectorAll("input[name]:not([type=hidden]), select[name], textarea[name]")) {
    const given = answersOf(first, field.name.replace(/\[\d+\](?=[^[]*$)/, "[0]"));
    const isExempt = field.type === "file" || field.readOnly || field.closest(PERSONAL);
    if (isExempt || answersOf(row, field.name).length > 0 || given.length === 0) {
      continue;
    }
    if (field.type !== "radio" && field.type !== "checkbox") {
      field.value = given[0];
      last = field;
    } else if (given.includes(field.value)) {
      field.checked = true;
      last = field;
    }
  }
  return last;
}

function answersOf(place, name) {
  return [...place.querySelectorAll(`[name="${CSS.escape(name)}"]`)]
    .filter((field) => (field.type === "radio" || field.type === "checkbox" ? field.checked : field.value.trim()))
    .map((field) => field.value);
}
