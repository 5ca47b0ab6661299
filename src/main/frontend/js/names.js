// Organisations, people and economic activities are found by part of their name. What is not there stays as it was typed.
import { prefixed } from "./prefix.js";

const PLACES = {
  organisation: [prefixed("/actors/names")],
  person: [prefixed("/contacts/names")],
  anybody: [prefixed("/actors/names"), prefixed("/contacts/names")],
  activity: [prefixed("/activities/names")],
  "firm-tax-id": [prefixed("/actors/names?kind=FIRM&identified=true")],
};
const PAUSE = 200;
const LEAST = 2;
const list = Object.assign(document.createElement("ul"), { id: "names", className: "hf-names", hidden: true });
list.setAttribute("role", "listbox");
let field = null;
let waiting;

document.addEventListener("input", (event) => {
  if (event.target.matches?.("input[data-holds]:not([list])") && PLACES[event.target.dataset.holds]) {
    begin(event.target);
    clearTimeout(waiting);
    waiting = setTimeout(offer, PAUSE, event.target, event.target.value.trim());
  }
});
document.addEventListener("focusout", (event) => event.target === field && close());
document.addEventListener("keydown", (event) => {
  if (event.target !== field || list.hidden) {
    return;
  }
  const marked = list.querySelector("[aria-selected=true]");
  if (event.key === "ArrowDown") {
    mark(marked?.nextElementSibling ?? list.firstElementChild);
  } else if (event.key === "ArrowUp") {
    mark(marked?.previousElementSibling ?? list.lastElementChild);
  } else if (event.key === "Enter" && marked) {
    choose(marked);
  } else if (event.key === "Escape") {
    close();
  } else {
    return;
  }
  event.preventDefault();
});
// Before the click the field would lose the focus, and the list would go.
list.addEventListener("mousedown", (event) => {
  event.preventDefault();
  const option = event.target.closest("[role=option]");
  if (option) {
    choose(option);
  }
});

function begin(next) {
  if (field !== next) {
    field = next;
    field.setAttribute("role", "combobox");
    field.setAttribute("aria-autocomplete", "list");
    field.setAttribute("aria-expanded", "false");
  }
}

async function offer(asking, text) {
  const found = text.length < LEAST ? [] : await Promise.all(PLACES[asking.dataset.holds].map((place) => named(place, text)));
  if (asking !== document.activeElement || asking.value.trim() !== text) {
    return; // somebody typed on, or went on
  }
  list.innerHTML = found.join("");
  [...list.children].forEach((option, at) => (option.id = `name-${at + 1}`));
  const names = [...list.children].map((option) => option.dataset.name);
  if (names.length === 0 || (names.length === 1 && names[0] === text)) {
    close();
    return;
  }
  list.setAttribute("aria-label", asking.labels[0]?.textContent.trim() ?? "");
  asking.after(list);
  list.hidden = false;
  list.scrollIntoView({ block: "nearest" });
  asking.setAttribute("aria-controls", list.id);
  asking.setAttribute("aria-expanded", "true");
}

/** Names as options of a list, or nothing where the reader may not look there. */
async function named(place, text) {
  const answer = await fetch(`${place}${place.includes("?") ? "&" : "?"}q=${encodeURIComponent(text)}`).catch(() => null);
  return answer?.ok && !answer.redirected ? answer.text() : "";
}

function mark(option) {
  list.querySelector("[aria-selected=true]")?.setAttribute("aria-selected", "false");
  option.setAttribute("aria-selected", "true");
  option.scrollIntoView({ block: "nearest" });
  field.setAttribute("aria-activedescendant", option.id);
}

function choose(option) {
  field.value = field.dataset.holds === "firm-tax-id" ? (option.dataset.taxId ?? field.value) : option.dataset.name;
  const beside = field.form?.elements[field.dataset.names];
  if (beside && (!beside.value.trim() || beside.value === beside.dataset.chosen)) {
    beside.value = beside.dataset.chosen = option.dataset.says;
  }
  field.dispatchEvent(new Event("change", { bubbles: true }));
  const before = told.get(field);
  told.set(field, { ...option.dataset });
  tell(field, before);
  close();
}

/** What the register knows of an organisation, by the field that names it. */
const told = new WeakMap();
const FACTS = ["kind", "municipality", "chainLink", "size"];

// What was chosen before the page was opened is asked for again, so that another choice takes its place.
document.addEventListener("focusin", async ({ target }) => {
  const name = target.matches?.("input[data-holds=organisation]") && !told.has(target) ? target.value.trim() : "";
  if (name) {
    const found = document.createElement("ul");
    found.innerHTML = await named(PLACES.organisation[0], name);
    const known = [...found.children].find((option) => option.dataset.name === name);
    if (known && !told.has(target)) {
      told.set(target, { ...known.dataset });
    }
  }
});

document.addEventListener("change", ({ target }) => {
  const row = target.name?.match(/^(.*\[\d+\]\.)municipality$/)?.[1];
  for (const named of row ? target.form.querySelectorAll("input[data-holds=organisation]") : []) {
    if (named.name.startsWith(row)) {
      compare(named, target);
    }
  }
});

// Some fields of a row appear only by what is told here.
document.addEventListener("hito:shown", (event) => {
  for (const named of event.target.querySelectorAll("input[data-holds=organisation]")) {
    if (told.get(named)?.name === named.value) {
      tell(named);
    }
  }
});

/**
 * It goes into the fields of the same row that are empty, that were filled in for another organisation, or that still hold what
 * the form began with; what somebody typed or chose there stays.
 */
function tell(named, before = {}) {
  const row = named.name.match(/^.*\[\d+\]\./)?.[0];
  for (const key of row ? FACTS : []) {
    const value = told.get(named)[key] ?? "";
    const beside = named.form?.elements[row + key];
    if (!(beside instanceof HTMLElement)) {
      continue;
    }
    const begun = beside.parentElement.querySelector(".hf-known");
    const free = ["", before[key], beside.dataset.told, begun && beside.defaultValue].includes(beside.value);
    if (free && beside.value !== value && (value || !begun) && takes(beside, value)) {
      beside.value = beside.dataset.told = value;
      begun?.remove();
      beside.dispatchEvent(new Event("change", { bubbles: true }));
    } else if (key === "municipality") {
      compare(named, beside);
    }
  }
}

/** Where the register has another place, the page says so: what is typed here does not change the register. */
function compare(named, place) {
  const known = told.get(named);
  const differs = known?.name === named.value && known.municipality && place.value.trim()
    && place.value.trim().localeCompare(known.municipality, "es", { sensitivity: "base" }) !== 0;
  place.parentElement.querySelector(".hf-elsewhere")?.remove();
  if (differs) {
    const said = Object.assign(document.createElement("div"), { className: "form-hint hf-elsewhere", textContent: known.elsewhere });
    said.setAttribute("role", "status");
    place.after(said);
  }
}

function takes(beside, value) {
  return !beside.options || [...beside.options].some((option) => option.value === value);
}

function close() {
  clearTimeout(waiting);
  list.hidden = true;
  field?.setAttribute("aria-expanded", "false");
  field?.removeAttribute("aria-activedescendant");
}
