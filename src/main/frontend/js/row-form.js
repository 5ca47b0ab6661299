// Adapts the form of another page to a row of this one.

/** A copy of the form and of the messages above it, without drafts, and with Cancel instead of the link back. */
export function formParts(source, cancelButton) {
  const siblings = [...source.parentElement.children];
  const parts = document.createDocumentFragment();
  for (const part of siblings.slice(0, siblings.indexOf(source) + 1)) {
    if (!part.matches("header, nav")) parts.append(document.importNode(part, true));
  }
  const form = parts.lastElementChild;
  delete form.dataset.autosaveUrl;
  form.querySelectorAll("[name=_action]:is([value=draft], [value=discard]), [data-draft-status], noscript").forEach((it) => it.remove());
  form.querySelectorAll(".btn-lg").forEach((it) => it.classList.remove("btn-lg"));
  const actions = [...form.querySelectorAll(".actions")].at(-1) ?? form;
  actions.querySelector(":scope > a")?.remove();
  actions.append(cancelButton);
  askReasonLast(form);
  renameTakenIds(parts);
  return parts;
}

/** A correction's page begins with a section for the reason. A row begins with the values that it showed. */
function askReasonLast(form) {
  const reason = form.querySelector("[name=correctionGrounds]")?.closest(".hf-field");
  const section = reason?.closest(".hf-kind-group:not(.hf-step)");
  section?.parentElement.append(reason);
  section?.remove();
}

/** A task's page has a form of its own beside its comments. */
function renameTakenIds(parts) {
  const taken = new Set([...parts.querySelectorAll("[id]")].map((it) => it.getAttribute("id")).filter((id) => document.getElementById(id)));
  for (const name of ["id", "for", "href", "aria-describedby", "aria-labelledby"]) {
    for (const element of parts.querySelectorAll(`[${name}]`)) {
      element.setAttribute(name, element.getAttribute(name).replace(/[^\s#]+/g, (id) => (taken.has(id) ? `row-${id}` : id)));
    }
  }
}
