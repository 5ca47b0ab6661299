// Applies to a form what has changed between two versions that the server rendered. Elements stay where they are, and with them
// the focus, the selection, and whatever the user or another script did to them.
import htmx from "htmx.org";
import { renumber } from "./list-order.js";

const CONTROLS = "input:not([type=file], .hf-position), select, textarea";
/** The server's last version of each element. Elements that a script made have none. */
const rendered = new WeakMap();

document.querySelectorAll(".hf-form").forEach((fields) => remember(fields));

/** Call it for fields that are added to the page, before anything changes them. */
export function remember(element, version = element.cloneNode(true)) {
  const versions = [version, ...version.querySelectorAll("*")];
  [element, ...element.querySelectorAll("*")].forEach((it, index) => rendered.set(it, versions[index]));
  return element;
}

/** The values of the controls in a place. Take it when a request is sent. */
export function snapshot(place) {
  return new Map([...place.querySelectorAll(CONTROLS)].map((control) => [control, control[valueProperty(control)]]));
}

export function isEditedSince(sent, place) {
  return [...snapshot(place)].some(([control, value]) => sent.has(control) && sent.get(control) !== value);
}

/**
 * @param sent a snapshot. A control keeps its value if it is not in it, or has changed since
 * @param rewritten the list whose answers the server was asked to change. Elsewhere they stay as they were typed
 */
export function patch(element, fresh, sent, rewritten) {
  const focused = document.activeElement;
  const before = snapshot(element);
  const context = { sent, rewritten, before, values: new Map() };
  patchElement(rendered.has(element) ? element : remember(element), fresh, context);
  renumber(element);
  // Values come last, because radio buttons that share a name for a moment clear each other.
  for (const [control, value] of new Map([...before, ...context.values])) {
    if (control[valueProperty(control)] !== value) {
      control[valueProperty(control)] = value;
    }
  }
  if (focused !== document.activeElement) {
    focused.focus({ preventScroll: true });
  }
  htmx.process(element);
}

function patchElement(element, fresh, context) {
  const old = rendered.get(element);
  const isRewritten = context.rewritten?.contains(element);
  rendered.set(element, fresh);
  for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name);
    if (name === "open") {
      element.open ||= fresh.open && isRewritten;
    } else if (value !== old.getAttribute(name)) {
      element[value === null ? "removeAttribute" : "setAttribute"](name, value);
    }
  }
  const isTyped = element.matches(":not(select, [type=hidden], [data-row-numbers])");
  if (context.sent.has(element) && context.sent.get(element) === context.before.get(element) && (isRewritten || !isTyped)) {
    context.values.set(element, fresh[valueProperty(fresh)]);
    if (element.options) {
      setOptions(element, [...fresh.cloneNode(true).options]);
    }
  }
  if (!element.matches("select, noscript")) {
    patchChildren(element, old, fresh, context);
  }
}

function patchChildren(parent, old, fresh, context) {
  const unplaced = new Set([...parent.children].filter((it) => rendered.has(it)));
  const byKey = new Map();
  unplaced.forEach((it) => {
    const key = keyOf(rendered.get(it));
    byKey.set(key, [...(byKey.get(key) ?? []), it]);
  });
  const matches = new Map([...fresh.children].map((it) => [it, byKey.get(keyOf(it))?.shift()]));
  const gone = [...byKey.values()].flat();
  gone.forEach((it) => unplaced.delete(it) && it.remove());
  const hasNewText = textOf(old) !== textOf(fresh);
  [...parent.childNodes].forEach((it) => hasNewText && !it.tagName && it.remove());

  let previous;
  for (const next of hasNewText ? fresh.childNodes : fresh.children) {
    const match = matches.get(next);
    const node = match ?? document.importNode(next, true);
    if (node !== unplaced.values().next().value) {
      previous ? previous.after(node) : parent.prepend(node);
    }
    if (unplaced.delete(match)) {
      patchElement(match, next, context);
    } else if (node.tagName) {
      remember(node, next);
    }
    previous = node;
  }
  // A paste drops blank rows, but the user may have typed into one meanwhile.
  parent.append(...gone.filter((it) => it.matches(".hf-row") && isEditedSince(context.sent, it)));
}

/** Tells siblings apart whatever their row's number and their state. Those with the same key match in order. */
function keyOf(element) {
  const own = element.dataset.key ?? (element.matches(".hf-choice") ? element.querySelector("input").value : undefined);
  const name = element.getAttribute("id") ?? element.getAttribute("name") ?? element.getAttribute("class") ?? "";
  return `${element.tagName} ${own ?? name.replace(/\d+| (is-|has-|hf-error)\S*/g, "")}`;
}

function textOf(element) {
  return [...element.childNodes].map((it) => it.data ?? "<>").join("");
}

/** Leaves equal options alone, because the list may be open. */
export function setOptions(select, options) {
  const describe = (all) => JSON.stringify([...all].map((it) => [it.value, it.text]));
  if (describe(select.options) !== describe(options)) {
    const chosen = select.value;
    select.replaceChildren(...options);
    select.value = chosen;
  }
}

function valueProperty(control) {
  return control.type === "checkbox" || control.type === "radio" ? "checked" : "value";
}
