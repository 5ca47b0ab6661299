import htmx from "htmx.org";

let following;

/** Long work says so: the button waits, and what is going on stands beside it until the next page comes. */
document.addEventListener("submit", (event) => {
  const form = event.target;
  if (!form.dataset.busy || event.defaultPrevented) {
    return;
  }
  show(form, form.dataset.busy);
  clearInterval(following);
  following = setInterval(follow, 2000);
  setTimeout(() => event.submitter && (event.submitter.disabled = true));
});

/** The same for a link to a slow page, unless it opens in another tab. */
document.addEventListener("click", (event) => {
  const link = event.target.closest("a[data-busy]");
  if (!link || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) {
    return;
  }
  removeLinkMarks();
  const mark = Object.assign(document.createElement("span"), { className: "draft-mark link-busy", role: "status" });
  link.after(mark);
  mark.append(link.dataset.busy, " ", Object.assign(document.createElement("progress"), { ariaHidden: "true" }));
});

function removeLinkMarks() {
  document.querySelectorAll(".link-busy").forEach((mark) => mark.remove());
}

/** How far it is, where the page has a place that tells it. */
function follow() {
  document.querySelectorAll("[data-busy-follows]").forEach((place) => htmx.trigger(place, "busy"));
}

window.addEventListener("pageshow", () => clearInterval(following));
window.addEventListener("pageshow", removeLinkMarks);
window.addEventListener("pageshow", () => document.querySelectorAll("form[data-busy]").forEach((form) => {
  show(form, "");
  form.querySelectorAll("button[disabled]").forEach((button) => (button.disabled = false));
}));

function show(form, text) {
  form.querySelector("[data-busy-mark]").textContent = text;
  form.querySelector("progress").hidden = !text;
}
