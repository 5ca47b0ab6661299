// Loads a folded part of a page when the reader unfolds it. Without script, or if loading fails, the part shows a link to its own URL.
import htmx from "htmx.org";

const FRAME = ".initiative-head, .sections, .sub-menu, .part-links, .page-parts";
const ID_REFERENCES = ["for", "form", "list", "aria-labelledby", "aria-describedby", "aria-controls", "data-select-all", "data-copy"];

document.querySelectorAll(".page-part").forEach((part, index) => {
  const body = part.querySelector(".page-part-body");
  const summary = part.querySelector("summary");
  const link = body.querySelector("a");
  const load = async () => {
    if (!part.open || !link.isConnected || body.ariaBusy) return;
    body.ariaBusy = "true";
    const page = await read(link.href);
    body.ariaBusy = null;
    if (!page) return;
    const content = extract(page, summary.textContent.trim());
    resolveUrls(content, link.href);
    renameTakenIds(content, `part${index}-`);
    qualifyLandmarks(content, summary.id);
    body.replaceChildren(...content.childNodes);
    loadScripts(body);
    htmx.process(body);
    htmx.trigger(body, "htmx:load");
    if (part.contains(document.activeElement)) part.scrollIntoView({ block: "nearest" });
  };
  part.addEventListener("toggle", load);
  load();
  document.querySelectorAll(".part-links a")[index]?.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    part.open = true;
    summary.focus({ preventScroll: true });
    part.scrollIntoView();
  });
});

/** The page at this URL, or null after an error or when the session has ended. */
async function read(url) {
  try {
    const response = await fetch(url, { headers: { Accept: "text/html" } });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    return response.ok && page.querySelector(".me") && page.getElementById("page") ? page : null;
  } catch {
    return null;
  }
}

/** The content with its warnings and its export, without the frame and without a heading that repeats the label. */
function extract(page, label) {
  const content = page.getElementById("page");
  content.querySelectorAll(FRAME).forEach((it) => it.remove());
  const title = content.querySelector("h1, h2");
  if (title?.textContent.trim() === label) {
    title.hidden = true;
  } else if (title?.matches("h1")) {
    title.replaceWith(Object.assign(page.createElement("h3"), { textContent: title.textContent }));
  }
  const dated = (it) => it.querySelector("main > .as-of")?.className;
  if (dated(page) !== dated(document)) content.prepend(...page.querySelectorAll("main > .as-of"));
  content.prepend(...page.querySelectorAll("#notices > *"));
  content.append(...page.querySelectorAll(".crumbs .list-export"));
  return content;
}

/** Forms and links that mean "this page" must reach the part's handler. */
function resolveUrls(content, url) {
  for (const form of content.querySelectorAll("form")) form.setAttribute("action", new URL(form.getAttribute("action") ?? "", url));
  for (const link of content.querySelectorAll("a[href^='?']")) link.href = new URL(link.getAttribute("href"), url);
}

function renameTakenIds(content, prefix) {
  const taken = [...content.querySelectorAll("[id]")].filter((it) => document.getElementById(it.getAttribute("id")));
  for (const element of taken) {
    const id = element.getAttribute("id");
    element.setAttribute("id", prefix + id);
    for (const name of ID_REFERENCES) {
      for (const user of content.querySelectorAll(`[${name}~="${CSS.escape(id)}"]`)) {
        user.setAttribute(name, user.getAttribute(name).split(" ").map((it) => (it === id ? prefix + id : it)).join(" "));
      }
    }
    for (const link of content.querySelectorAll(`a[href="#${CSS.escape(id)}"]`)) link.setAttribute("href", `#${prefix}${id}`);
  }
}

/** Two parts can have sections of the same name, which a screen reader must tell apart. */
function qualifyLandmarks(content, labelId) {
  for (const section of content.querySelectorAll("section[aria-labelledby], aside")) {
    section.setAttribute("aria-labelledby", `${labelId} ${section.getAttribute("aria-labelledby") ?? ""}`.trim());
  }
}

/** Parsed script elements never run, and charts bring their own module. */
function loadScripts(body) {
  for (const script of body.querySelectorAll("script[type=module][src]")) import(script.src);
}
