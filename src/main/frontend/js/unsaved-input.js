// Protects what was typed into forms that have no draft, and into fields that are no part of one.
import { author, onReturn, resumeSession } from "./session.js";
import { whenReachable } from "./submit-check.js";

/** A refused form exists only in the page that shows it again. */
const unsaved = new Set(
  document.querySelectorAll("form:not([data-autosave-url]):has(#form-errors), #unsent, #late-input form"),
);

for (const type of ["input", "change", "hito:rows"]) {
  document.addEventListener(type, ({ target }) => {
    const form = target.matches("[form]") ? target.form : target.closest("form");
    const isKept = form?.getAttribute("method") === "post" && !form.querySelector("[type=password]");
    if (isKept && !form.dataset.autosaveUrl && target.type !== "file") {
      unsaved.add(form);
    }
  });
}

document.addEventListener("submit", (event) => event.defaultPrevented || unsaved.delete(event.target));

let submission;

document.addEventListener("submit", (event) => (submission = event));
document.addEventListener("input", () => (submission = undefined));

/** A draft has neither a comment nor the text of a paste box. They are kept only if their form is submitted. */
function isUnsent(field) {
  return field.value.trim() !== "" && (submission?.target !== field.form || submission.defaultPrevented);
}

function hasUnsavedInput() {
  return [...unsaved].some((form) => form.isConnected) || [...document.querySelectorAll("[data-unsent]")].some(isUnsent);
}

window.addEventListener("beforeunload", (event) => hasUnsavedInput() && event.preventDefault());

onReturn(() => author && hasUnsavedInput() && resumeSession());

/** The text is sent again with the token of the new session, so that one press is enough. */
document.getElementById("unsent")?.addEventListener("submit", async (event) => {
  event.preventDefault();
  await resumeSession();
  whenReachable(event.target, event.submitter, () => {
    unsaved.delete(event.target);
    HTMLFormElement.prototype.submit.call(event.target);
  });
});

/** A part of the page that reloads itself must not lead away to the sign-in. */
document.addEventListener("htmx:before:response", (event) => {
  if (event.detail.ctx.response.status === 401 && (hasUnsavedInput() || document.querySelector("form[data-autosave-url]"))) {
    event.preventDefault();
  }
});
