// Shows and hides the parts of a form that depend on its answers.
import htmx from "htmx.org";
import { csrf } from "./csrf.js";
import { typedValues } from "./typed-values.js";

let running = 0;

document.addEventListener("change", async (event) => {
  const form = event.target.form;
  if (!form?.dataset.refreshUrl || !decides(event.target, form)) {
    return;
  }
  const turn = ++running;
  const answer = await fetch(form.dataset.refreshUrl, {
    method: "POST",
    body: typedValues(form),
    headers: { ...csrf(), "HX-Request": "true" },
  });
  // An unread body keeps its connection, and a newer change can arrive while it is read.
  const html = await answer.text();
  if (answer.ok && turn === running) {
    swapParts(form, parsed(html));
  }
});

/** For a row action, because a pending refresh refers to the old row numbers. */
export function ignorePendingRefresh() {
  running++;
}

// Rows have new numbers, so a pending refresh and the hidden parts no longer fit.
document.addEventListener("hito:rows", (event) => {
  running++;
  put.delete(event.target);
});

/** A field decides if it, or a list of names somewhere in the form, says so; a row's field is named without its row. */
function decides(field, form) {
  const unrowed = field.name.replace(/\[\d+\]/g, "");
  return field.closest("[data-decides]") !== null
    || [form, ...form.querySelectorAll("[data-depends-on]")].some((part) =>
      (part.dataset.dependsOn ?? "").split(/[\s,]+/).some((wanted) => wanted === field.name || wanted === unrowed));
}

/** Parts that an answer has hidden, with all that was typed in them, until another answer shows them again. */
const put = new WeakMap();

/** Only the parts that depend on something are exchanged, so that typing elsewhere goes on undisturbed. */
function swapParts(form, page) {
  const focused = document.activeElement?.id;
  swapWithin(form, form, page);
  for (const part of form.querySelectorAll("[data-live][id]")) {
    const fresh = page.getElementById(part.id);
    // A part that can change while its text stays the same has a version as the value of data-live.
    if (fresh && (fresh.textContent !== part.textContent || fresh.dataset.live !== part.dataset.live)) {
      part.dataset.live = fresh.dataset.live ?? "";
      part.replaceChildren(...fresh.childNodes);
    }
  }
  if (focused && document.activeElement?.id !== focused) {
    document.getElementById(focused)?.focus();
  }
  form.dispatchEvent(new Event("hito:shown", { bubbles: true }));
}

function swapWithin(place, form, page) {
  const kept = put.get(form) ?? new Map();
  put.set(form, kept);
  for (const part of place.querySelectorAll("[data-depends-on][id]")) {
    const fresh = page.getElementById(part.id);
    if (!part.isConnected || !fresh || fresh.hidden === part.hidden) {
      continue;
    }
    const typed = fresh.hidden ? undefined : kept.get(part.id);
    const next = typed ?? document.importNode(fresh, true);
    if (fresh.hidden) {
      kept.set(part.id, part);
    }
    part.replaceWith(next);
    htmx.process(next);
    // what is inside may have been decided differently meanwhile
    swapWithin(next, form, page);
  }
}

export function parsed(html) {
  return new DOMParser().parseFromString(html, "text/html");
}
