// What a browser sees of a wrong answer without asking the server; the sentences for it stand in `data-wrong`, `data-low` and,
// for all that is missing, in `data-missing` of the form.
const UNSEEN = /[\s\p{Z}\p{C}]/gu;
const NUMBER = /^[-−]?\d+([.,'’‘´`]\d+)*$/;

/**
 * The first mistake inside a place, if something wrong was typed; all are marked, with what is missing, so that people mend them
 * at once. Marks of what was mended go. What is missing alone stops nobody: it may be answered later.
 */
export function mistake(place) {
  place.querySelectorAll("[data-mistake]").forEach(unmark);
  const said = new Map();
  for (const field of place.querySelectorAll("[data-wrong]")) {
    const sentence = wrong(field);
    if (sentence) {
      said.set(field, sentence);
    }
  }
  if (!said.size) {
    return undefined;
  }
  const lacks = place.closest("[data-missing]")?.dataset.missing;
  for (const field of place.querySelectorAll("[aria-required=true]")) {
    if (lacks && field.id && !said.has(field) && missing(field) && !unused(field.closest(".hf-row"))) {
      said.set(field, lacks);
    }
  }
  said.forEach(mark);
  const first = [...place.querySelectorAll(".is-invalid")].find((field) => said.has(field));
  return first.matches("fieldset") ? first.querySelector("input:not([type=hidden])") : first;
}

/** The sentence for what was typed, if it is wrong. */
function wrong(field) {
  const typed = field.value.replace(UNSEEN, "").replace("−", "-");
  if (!field.inputMode || !typed) {
    return field.validity.badInput ? field.dataset.wrong : undefined; // a date that is typed by half
  }
  const takesWords = field.dataset.amount || field.parentElement.querySelector(".hf-unit");
  if (takesWords ? !/\d/.test(typed) : !NUMBER.test(typed)) {
    return field.dataset.wrong;
  }
  return /^-?\d+$/.test(typed) && Number(typed) < Number(field.dataset.min) ? field.dataset.low : undefined;
}

/** Whether an answer that is asked for is not there. */
export function missing(asked) {
  if (asked.closest("[hidden]") || asked.closest("details:not([open])")) {
    return false;
  }
  if (asked.type === "file") {
    return !asked.files.length && !asked.closest(".hf-field").querySelector(".hf-document");
  }
  return asked.matches("fieldset, [type=checkbox]") ? !asked.parentElement.querySelector("input:checked") : !asked.value.trim();
}

/** A row that can go again and in which nothing is said asks for nothing. */
function unused(row) {
  return row?.querySelector(".hf-remove") && ![...row.querySelectorAll("input:not([type=hidden], .hf-position), select, textarea")].some(filled);
}

function filled(field) {
  return field.matches("[type=checkbox], [type=radio]") ? field.checked : field.value.trim();
}

function mark(sentence, field) {
  if (field.closest(".hf-field").querySelector(".hf-error")) {
    return; // the server has said so
  }
  const said = document.createElement("div");
  said.id = `${field.id}-error`;
  said.className = "hf-error";
  said.dataset.mistake = field.id;
  said.textContent = sentence;
  (field.closest(".hf-measure") ?? field).before(said);
  field.classList.add("is-invalid");
  field.setAttribute("aria-invalid", "true");
  field.setAttribute("aria-describedby", `${field.getAttribute("aria-describedby") ?? ""} ${said.id}`.trim());
}

function unmark(said) {
  const field = document.getElementById(said.dataset.mistake);
  said.remove();
  field.classList.remove("is-invalid");
  field.removeAttribute("aria-invalid");
  field.setAttribute("aria-describedby", field.getAttribute("aria-describedby").replace(said.id, "").trim());
}
