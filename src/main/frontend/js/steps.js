// A long form one step at a time. Every way to a step, or to a field in it, is a plain link; here it also opens the step.
import { missing, mistake } from "./field-errors.js";

const forms = () => document.querySelectorAll("form:has(.hf-step)");

document.addEventListener("click", (event) => {
  const link = event.target.closest("a[href^='#']");
  const onward = link?.matches(".hf-step-ways .btn-primary");
  const wrong = onward && mistake(link.closest(".hf-step"));
  const place = wrong || (link && document.getElementById(link.hash.slice(1)));
  unfold(place);
  if (wrong) {
    event.preventDefault();
    wrong.focus();
    return;
  }
  if (place?.closest(".hf-step")) {
    event.preventDefault();
    history.pushState(null, "", link.hash);
    open(place, true);
  }
});

/** The browser's own Back goes a step back. */
window.addEventListener("popstate", () => opened(true));

/** A redirect keeps the fragment, so a saved draft opens at the same step. It is no element's id, so the page does not scroll. */
document.addEventListener("submit", ({ target: form, submitter: button }) => {
  const step = form.querySelector(".hf-step.is-current:not(.is-first) > fieldset");
  if (["draft", "follow"].includes(button?.value) && form.elements._step) {
    button.formAction = form.getAttribute("action") + (step ? `#at:${step.id}` : "");
  }
});

function opened(focus) {
  const place = location.hash ? document.getElementById(location.hash.replace(/^#(at:)?/, "")) : null;
  if (place?.closest(".hf-step")) {
    open(place, focus);
  } else if (focus) {
    forms().forEach((form) => open(form.querySelector(".hf-step > fieldset"), true));
  }
}

/** Shows an element and gives it the focus, also if it is folded away or in another step. */
export function reveal(place) {
  unfold(place);
  if (place.closest(".hf-step")) {
    open(place, false);
  }
  place.focus({ preventScroll: true });
  place.scrollIntoView({ block: "center" });
}

/** What a link leads to may lie folded away. */
function unfold(place) {
  for (let folded = place?.closest("details"); folded; folded = folded.parentElement.closest("details")) {
    folded.open = true;
  }
}

/** A step is marked as soon as it asks for nothing more; one that never asked for anything, once somebody has been there. */
document.addEventListener("input", (event) => progress(event.target.closest("form")));
document.addEventListener("change", (event) => progress(event.target.closest("form")));
document.addEventListener("hito:rows", ({ target }) => {
  const form = target.closest("form");
  // The user may have gone on to another step while the server changed a list.
  const step = form?.querySelector(`.hf-step > [id="${form.elements._step?.value}"]`);
  if (step) {
    open(step, false);
  }
  progress(form);
});

function progress(form) {
  for (const step of form?.querySelectorAll(".hf-step") ?? []) {
    const { id } = step.querySelector("fieldset");
    const asked = [...step.querySelectorAll("[aria-required=true]")];
    const done = asked.length ? !asked.some(missing) : seen(form).includes(id);
    form.querySelector(`.hf-steps a[href="#${id}"]`).parentElement.classList.toggle("is-done", done);
  }
}

/** Ids of the steps that somebody has left. */
function seen(form) {
  return form.elements._seen.value.split(" ").filter(Boolean);
}

function leave(form, id) {
  form.elements._seen.value = [...new Set([...seen(form), id])].join(" ");
  progress(form);
}

/** @param place a step, or a field in it */
function open(place, focus) {
  const step = place.closest(".hf-step");
  const form = step.closest("form");
  for (const other of form.querySelectorAll(".hf-step")) {
    other.classList.toggle("is-current", other === step);
  }
  const id = step.querySelector("fieldset").id;
  if (form.elements._step.value !== id) {
    leave(form, form.elements._step.value);
  }
  for (const link of form.querySelectorAll(".hf-steps a")) {
    if (link.hash === `#${id}`) {
      link.setAttribute("aria-current", "step");
    } else {
      link.removeAttribute("aria-current");
    }
  }
  form.elements._step.value = id;
  if (focus) {
    place.focus({ preventScroll: true });
    (place.id === id ? form : place).scrollIntoView({ block: "start" });
  }
}

opened(false);
