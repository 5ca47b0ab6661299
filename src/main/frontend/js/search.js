// Ctrl+K or Cmd+K goes to the search field. On the search page, the arrow keys move through the results.
import { prefixed } from "./prefix.js";

const field = document.getElementById("s-q");
const hint = document.querySelector("[data-search-keys]");
if (hint) hint.hidden = !matchMedia("(hover: hover)").matches;

document.addEventListener("keydown", (event) => {
  if (event.altKey || event.shiftKey) return;
  if (event.ctrlKey || event.metaKey) {
    if (event.key === "k") openSearch(event);
  } else if (field && (event.key === "ArrowDown" || event.key === "ArrowUp")) {
    move(event, event.key === "ArrowDown" ? 1 : -1);
  }
});

function openSearch(event) {
  const input = field ?? document.getElementById("q-frame");
  if (!input) return;
  event.preventDefault();
  if (input.offsetParent) {
    input.focus();
    input.select();
  } else {
    location.assign(prefixed("/search"));
  }
}

function move(event, step) {
  const stops = [field, ...document.querySelectorAll("[data-search-results] a")];
  const at = event.target === document.body ? 0 : stops.indexOf(event.target);
  const next = at < 0 ? undefined : stops[at + step];
  if (!next) return;
  event.preventDefault();
  next.focus();
}
