// Suggests colleagues after an at sign in a comment. The names come from the form's checkboxes, which also work without script.
const TYPED_NAME = /(?:^|[^\p{L}\p{N}])@((?:[^\s@][^\n@]*)?)$/u;
const field = document.getElementById("comment-text");
const list = document.getElementById("mention-options");
const announcement = document.getElementById("mention-status");
const names = [...document.querySelectorAll("#comment-mentions label")].map((label) => label.textContent.trim());

if (names.length > 0) {
  field.setAttribute("aria-autocomplete", "list");
  field.setAttribute("aria-controls", list.id);
  field.addEventListener("input", suggest);
  field.addEventListener("keydown", navigate);
  field.addEventListener("click", () => show([]));
  field.addEventListener("blur", () => show([]));
  // The field keeps the focus, so that the list is still open for the click.
  list.addEventListener("mousedown", (event) => event.preventDefault());
}

/** The text between the at sign and the caret, if there is one. */
function typedName() {
  return field.value.slice(0, field.selectionStart).match(TYPED_NAME)?.[1];
}

function fold(text) {
  return text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
}

function suggest() {
  const typed = typedName();
  show(typed === undefined ? [] : names.filter((name) => fold(` ${name}`).includes(fold(` ${typed}`))));
}

function show(matches) {
  list.replaceChildren(...matches.map(toOption));
  list.hidden = matches.length === 0;
  announcement.textContent = list.hidden ? "" : announcement.dataset.text;
  if (list.hidden) {
    field.removeAttribute("aria-activedescendant");
  } else {
    select(list.firstElementChild);
  }
}

function toOption(name, index) {
  const option = Object.assign(document.createElement("li"), { id: `mention-${index}`, textContent: name });
  option.setAttribute("role", "option");
  option.addEventListener("click", () => insert(name));
  return option;
}

function select(option) {
  for (const other of list.children) {
    other.setAttribute("aria-selected", String(other === option));
  }
  field.setAttribute("aria-activedescendant", option.id);
  option.scrollIntoView({ block: "nearest" });
}

function navigate(event) {
  const selected = list.querySelector("[aria-selected=true]");
  if (!selected || event.isComposing) {
    return;
  }
  if (event.key === "ArrowDown") {
    select(selected.nextElementSibling ?? list.firstElementChild);
  } else if (event.key === "ArrowUp") {
    select(selected.previousElementSibling ?? list.lastElementChild);
  } else if (event.key === "Enter" || event.key === "Tab") {
    insert(selected.textContent);
  } else {
    // Escape and moving the caret close the list. Typing opens it again.
    show([]);
    return;
  }
  event.preventDefault();
}

function insert(name) {
  const end = field.selectionStart;
  field.setRangeText(`${name} `, end - (typedName()?.length ?? 0), end, "end");
  show([]);
}
