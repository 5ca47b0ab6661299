// A small form inside another page is answered with a redirect. If the answer is a refusal, this puts back what was typed.
const KEY = "hito-sent-form";

document.addEventListener("submit", ({ target: form, defaultPrevented }) => {
  if (defaultPrevented || form.getAttribute("method") !== "post" || form.matches(".ballot") || form.querySelector("#form-fields, [type=password]")) {
    return;
  }
  const entries = [...new FormData(form)].filter(([name, value]) => !name.startsWith("_") && typeof value === "string");
  withStorage((storage) => storage.setItem(KEY, JSON.stringify({ action: form.getAttribute("action"), entries })));
});

withStorage((storage) => {
  const sent = JSON.parse(storage.getItem(KEY));
  storage.removeItem(KEY);
  if (sent && document.querySelector(".notice.is-bad") && performance.getEntriesByType("navigation")[0]?.redirectCount) {
    restore(sent.action, new URLSearchParams(sent.entries));
  }
});

function restore(action, values) {
  const form = [...document.forms].find((it) => it.getAttribute("action") === action
    && fields(it).every((field) => field.type !== "hidden" || values.getAll(field.name).includes(field.value)));
  if (!form) {
    return;
  }
  for (const field of fields(form)) {
    const typed = values.getAll(field.name);
    if (field.matches("[type=checkbox], [type=radio]")) {
      field.checked = typed.includes(field.value);
    } else if (typed.length === 1 && field.type !== "file") {
      field.value = typed[0];
    }
  }
  for (let folded = form.closest("details"); folded; folded = folded.parentElement.closest("details")) {
    folded.open = true;
  }
}

function fields(form) {
  return [...form.querySelectorAll(":is(input, select, textarea)[name]:not([name^=_])")];
}

function withStorage(use) {
  try {
    use(sessionStorage);
  } catch {
    // The browser blocks storage. The form still works.
  }
}
