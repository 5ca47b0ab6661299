// Protects what was typed into forms that have no draft.
import { author, onReturn, resumeSession } from "./session.js";

/** A refused form exists only in the page that shows it again. */
const unsaved = new Set(
  document.querySelectorAll("form:not([data-autosave-url]):has(#form-errors), #unsent, #late-input form"),
);

for (const type of ["input", "change", "hito:rows"]) {
  document.addEventListener(type, ({ target }) => {
    const form = target.closest("form") ?? target.form;
    const isKept = form?.getAttribute("method") === "post" && !form.querySelector("[type=password]");
    if (isKept && !form.dataset.autosaveUrl && target.type !== "file") {
      unsaved.add(form);
    }
  });
}

document.addEventListener("submit", (event) => event.defaultPrevented || unsaved.delete(event.target));

function hasUnsavedInput() {
  return [...unsaved].some((form) => form.isConnected);
}

window.addEventListener("beforeunload", (event) => hasUnsavedInput() && event.preventDefault());

onReturn(() => author && hasUnsavedInput() && resumeSession());

/** The text is sent again with the token of the new session, so that one press is enough. */
document.getElementById("unsent")?.addEventListener("submit", async (event) => {
  event.preventDefault();
  await resumeSession();
  unsaved.delete(event.target);
  HTMLFormElement.prototype.submit.call(event.target);
});

/** A part of the page that reloads itself must not lead away to the sign-in. */
document.addEventListener("htmx:beforeOnLoad", (event) => {
  if (event.detail.xhr.status === 401 && (hasUnsavedInput() || document.querySelector("form[data-autosave-url]"))) {
    event.preventDefault();
  }
});
