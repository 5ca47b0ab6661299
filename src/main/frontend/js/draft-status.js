// The line above a form that says whether its draft is saved, and what to do if not. Its texts are in data attributes.

export function hasStatus(form, ...states) {
  return states.includes(form.querySelector("[data-draft-status]").dataset.draftStatus);
}

export function showStatus(form, state, detail = "") {
  const status = form.querySelector("[data-draft-status]");
  const template = status.getAttribute(`data-${state}`) ?? "{0}";
  const text = template.split("{0}").join(detail);
  const line = status.querySelector("[role=status]");
  status.dataset.draftStatus = state;
  if (line.textContent !== text) {
    line.textContent = text;
  }
  status.querySelectorAll("[data-in]").forEach((action) => (action.hidden = action.dataset.in !== state));
}

/** The server's answer to "Save draft" shows other people's changes, or gives the text back if the task is gone. */
document.addEventListener("click", ({ target }) => {
  const form = target.closest("[data-draft-status] button[data-in]")?.form;
  form?.requestSubmit(form.querySelector("button[name=_action][value=draft]"));
});
