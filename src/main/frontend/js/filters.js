// Applies the filters of a list when they change. The form stays where it is, with its focus, and the rest of the page is replaced.
import htmx from "htmx.org";

const TYPING_PAUSE_MILLIS = 400;
let timer;
let pending;

document.addEventListener("input", (event) => {
  const form = event.target.closest("form[data-live]");
  if (!form) return;
  clearTimeout(timer);
  pending?.abort();
  timer = setTimeout(() => apply(form), event.target.matches("select, [type=checkbox]") ? 0 : TYPING_PAUSE_MILLIS);
});

async function apply(form) {
  if (!form.checkValidity()) return;
  const url = new URL(form.getAttribute("action") ?? "", location.href);
  url.search = new URLSearchParams(new FormData(form));
  const request = (pending = new AbortController());
  form.ariaBusy = "true";
  try {
    const response = await fetch(url, { headers: { Accept: "text/html" }, signal: request.signal });
    // A half-typed year is refused. Enter submits the form, and shows why.
    if (response.status === 400) return;
    const fresh = new DOMParser().parseFromString(await response.text(), "text/html").getElementById(form.getAttribute("id"));
    // An ordinary navigation asks before it drops what was typed elsewhere on the page.
    if (!fresh || hasUnsavedText()) return location.assign(url);
    show(form, fresh);
    history.replaceState(history.state, "", url);
  } catch {
    if (!request.signal.aborted) location.assign(url);
  } finally {
    if (pending === request) form.ariaBusy = null;
  }
}

function hasUnsavedText() {
  return [...document.querySelectorAll("main form[method=post] :is(input, textarea)")].some((it) => it.value !== it.defaultValue && it.type !== "checkbox");
}

function show(form, fresh) {
  const page = fresh.ownerDocument;
  const count = fresh.closest(".record-list")?.querySelector(".list-count")?.textContent;
  // The links to the export and to the other language repeat the filters.
  for (const selector of [".crumbs", ".bar"]) document.querySelector(selector)?.replaceWith(page.querySelector(selector));
  for (let kept = form, twin = fresh; !kept.matches("main"); kept = kept.parentElement, twin = twin.parentElement) {
    const siblings = [...twin.parentElement.childNodes];
    [...kept.parentElement.childNodes].filter((it) => it !== kept).forEach((it) => it.remove());
    kept.before(...siblings.slice(0, siblings.indexOf(twin)));
    kept.after(...siblings.slice(siblings.indexOf(twin) + 1));
  }
  // One filter can narrow the choices of another.
  for (const select of form.querySelectorAll("select:not(:focus)")) select.replaceWith(fresh.elements[select.name] ?? select);
  form.querySelector("[role=status]")?.replaceChildren(count ?? "");
  htmx.process(document.querySelector("main"));
}
