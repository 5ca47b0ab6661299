import NavigatedViewer from "bpmn-js/lib/NavigatedViewer";
import { keepWordsWhole, loadFont, textRenderer, withRoomFor } from "./diagram-font.js";
import { write } from "./diagram-notes.js";

const COLOURS = { defaultFillColor: "var(--surface)", defaultStrokeColor: "var(--ink-2)", defaultLabelColor: "var(--ink)" };

// A history is read without zooming: 14 px at the smallest scale are 11 px on the screen.
const HISTORY_FONT_SIZE = 14;
const READABLE_SCALE = 0.785;
const HISTORY_MARGIN = 64;

const shown = new WeakSet();
document.addEventListener("htmx:after:process", showAll);
showAll();

function showAll() {
  for (const place of document.querySelectorAll("[data-diagram]")) {
    if (!shown.has(place)) {
      shown.add(place);
      show(place);
    }
  }
}

async function show(place) {
  const container = place.querySelector(".diagram-canvas");
  const wait = place.querySelector(".diagram-wait");
  try {
    const answer = await fetch(place.dataset.modelUrl);
    if (!answer.ok) {
      throw new Error(String(answer.status));
    }
    const fontSize = isHistory(place) ? HISTORY_FONT_SIZE : null;
    const viewer = new NavigatedViewer({ container, bpmnRenderer: COLOURS, textRenderer: textRenderer(container, fontSize) });
    await loadFont(container);
    if (fontSize) {
      keepWordsWhole(viewer, fontSize);
    }
    const xml = await answer.text();
    await viewer.importXML(fontSize ? withRoomFor(fontSize, xml) : xml);
    wait.remove();
    mark(viewer, place);
    connect(viewer, place);
    const notes = write(viewer, place);
    viewer.on("canvas.viewbox.changed", notes);
    new ResizeObserver(() => fit(viewer, place)).observe(container);
  } catch {
    wait.textContent = place.dataset.failed;
  }
}

function isHistory(place) {
  return place.querySelector(".step-table") !== null;
}

function mark(viewer, place) {
  const canvas = viewer.get("canvas");
  const registry = viewer.get("elementRegistry");
  const overlays = viewer.get("overlays");
  const known = (list) => ids(list).filter((id) => registry.get(id));
  known(place.dataset.finished).forEach((id) => canvas.addMarker(id, "is-done"));
  known(place.dataset.flows).forEach((id) => canvas.addMarker(id, "is-taken"));
  for (const id of known(place.dataset.active)) {
    canvas.addMarker(id, "is-active");
    overlays.add(id, "token", { position: { top: -9, left: -9 }, html: element("span", "token") });
  }
  for (const note of place.querySelectorAll("[data-note]")) {
    if (registry.get(note.dataset.note)?.parent) {
      canvas.addMarker(note.dataset.note, note.dataset.marker);
    }
  }
  for (const link of place.querySelectorAll("[data-opens]")) {
    if (registry.get(link.dataset.opens)) {
      const open = element("a", "open-called");
      open.href = link.href;
      open.title = place.dataset.openLabel;
      open.setAttribute("aria-label", place.dataset.openLabel);
      open.append(plus());
      overlays.add(link.dataset.opens, "called", { position: { bottom: 26, right: 26 }, html: open });
    }
  }
}

/** A step in the picture and its line in the list are one thing: either lights up both, a click opens the panel. */
function connect(viewer, place) {
  const canvas = viewer.get("canvas");
  const registry = viewer.get("elementRegistry");
  const line = (id) => place.querySelector(`[data-step="${CSS.escape(id)}"]`);
  for (const step of place.querySelectorAll("[data-step]")) {
    if (registry.get(step.dataset.step)) {
      canvas.addMarker(step.dataset.step, "is-step");
      const { state } = step.closest("tr").dataset;
      if (["DONE", "BEFORE", "CANCELLED"].includes(state)) {
        canvas.addMarker(step.dataset.step, `is-${state.toLowerCase()}`);
      }
    }
    for (const [type, act] of [["mouseenter", "addMarker"], ["focus", "addMarker"], ["mouseleave", "removeMarker"], ["blur", "removeMarker"]]) {
      step.addEventListener(type, () => registry.get(step.dataset.step) && canvas[act](step.dataset.step, "is-lit"));
    }
    step.addEventListener("click", () => {
      place.querySelectorAll("[data-step][aria-current]").forEach((other) => other.removeAttribute("aria-current"));
      step.setAttribute("aria-current", "true");
    });
  }
  for (const note of place.querySelectorAll(".is-history[data-note]")) {
    note.addEventListener("click", (event) => {
      event.preventDefault();
      line(note.dataset.note).click();
    });
  }
  const panel = place.querySelector("#step-panel");
  panel?.addEventListener("htmx:after:settle", () => panel.scrollIntoView({ block: "nearest" }));
  viewer.on("element.click", ({ element: chosen }) => line(chosen.id)?.click());
  viewer.on("element.hover", ({ element: under }) => line(under.id)?.classList.add("is-lit"));
  viewer.on("element.out", ({ element: left }) => line(left.id)?.classList.remove("is-lit"));
  place.querySelectorAll("[data-zoom]").forEach((button) => button.addEventListener("click", () => {
    button.dataset.zoom === "fit" ? all(viewer) : viewer.get("zoomScroll").stepZoom(button.dataset.zoom === "in" ? 1 : -1);
  }));
}

/** Anew with every size, also when the style sheet comes late. All of it where there is room; on a phone, where that would be unreadable, the step under way, one that the page speaks of, or the last one done. */
function fit(viewer, place) {
  const canvas = viewer.get("canvas");
  canvas.resized();
  const { inner, outer } = canvas.viewbox();
  if (!outer.width || !outer.height) {
    return;
  }
  if (isHistory(place)) {
    fitHistory(viewer, place);
    return;
  }
  const scale = 0.96 * Math.min(1, outer.width / inner.width, outer.height / inner.height);
  const noted = [...place.querySelectorAll("[data-note]:not(.is-passed, .is-path)")].map((note) => note.dataset.note);
  const last = ids(place.dataset.finished).slice(-1);
  const [active] = [...ids(place.dataset.active), ...noted, ...last].map((id) => viewer.get("elementRegistry").get(id)).filter((shape) => shape?.width);
  if (scale < 0.45 && active && outer.width < 720) {
    centre(canvas, active, outer, 0.8);
  } else {
    centre(canvas, inner, outer, scale);
  }
}

/** Shows the whole diagram if its labels stay readable, and otherwise the part around the chosen, active or last step. */
function fitHistory(viewer, place) {
  const canvas = viewer.get("canvas");
  const { inner, outer } = canvas.viewbox();
  const whole = Math.min(1, (outer.width - 12) / inner.width);
  const scale = Math.max(whole, READABLE_SCALE);
  place.style.setProperty("--diagram-height", `${Math.round(inner.height * scale + HISTORY_MARGIN)}px`);
  place.querySelector(".diagram-cropped").hidden = scale === whole;
  const chosen = place.querySelector("[data-step][aria-current]")?.dataset.step;
  const [focus = inner] = [chosen, ...ids(place.dataset.active), ...ids(place.dataset.finished).reverse()]
    .map((id) => id && viewer.get("elementRegistry").get(id))
    .filter((shape) => shape?.width);
  const x = within(focus.x + focus.width / 2, inner.x, inner.width, (outer.width - 12) / scale);
  const y = within(focus.y + focus.height / 2, inner.y, inner.height, (outer.height - 12) / scale);
  centre(canvas, { x, y, width: 0, height: 0 }, outer, scale);
}

/** The middle of a view that is as near to a point as it can be without leaving the diagram. */
function within(point, start, length, view) {
  return view >= length ? start + length / 2 : Math.min(Math.max(point, start + view / 2), start + length - view / 2);
}

/** Set at once: zooming in two steps goes wrong before the browser has laid the first one out. */
function centre(canvas, box, outer, scale) {
  const width = outer.width / scale;
  const height = outer.height / scale;
  canvas.viewbox({ x: box.x + box.width / 2 - width / 2, y: box.y + box.height / 2 - height / 2, width, height });
}

function all(viewer) {
  viewer.get("canvas").zoom("fit-viewport", "auto");
}

function ids(list) {
  return (list ?? "").split(" ").filter(Boolean);
}

function element(tag, name) {
  const made = document.createElement(tag);
  made.className = name;
  return made;
}

function plus() {
  const space = "http://www.w3.org/2000/svg";
  const svg = document.createElementNS(space, "svg");
  const path = document.createElementNS(space, "path");
  svg.setAttribute("viewBox", "0 0 24 24");
  path.setAttribute("d", "M7 17L17 7M9 7h8v8");
  svg.append(path);
  return svg;
}
