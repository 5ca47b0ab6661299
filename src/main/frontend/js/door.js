// The list at the door of an encounter. Marks are kept on the phone until the server has them: nothing is lost without network.
import { csrf } from "./csrf.js";
import { prefixed } from "./prefix.js";

const EVERY = 20000;
const CACHE = "hito-door";
const SIGN_IN = "sign in";
const page = document.querySelector("[data-door]");
const list = page.querySelector("[data-door-list]");
const adding = page.querySelector(".door-new");
const place = "hito-door-" + page.dataset.encounter;
const url = prefixed(`/encounters/${page.dataset.encounter}/door/marks`);
const plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().trim();
let token = csrf();
let sending = false;

/** `marks` that the server does not have yet. */
const kept = read();

open();
forgetOthers();
for (const mark of kept.marks) {
  // what was drawn by the server, or kept from an earlier visit, is older than what was seen since
  show(mark);
}
say();
page.addEventListener("submit", (event) => {
  event.preventDefault();
  const row = event.target.closest("li");
  row ? toggled(row) : added(event.target);
});
// what is typed here is no draft of a form
adding?.removeAttribute("method");
page.querySelector("#door-find").addEventListener("input", (event) => find(event.target.value));
window.addEventListener("online", send);
document.addEventListener("visibilitychange", () => document.visibilityState === "visible" && send());
setInterval(() => document.visibilityState === "visible" && send(), EVERY);
if (adding) {
  if (kept.marks.length) {
    send();
  }
  keepPage();
}

/** A page that was kept on the phone before the day begins to take marks by itself. */
function open() {
  const early = page.querySelector("[data-door-early]");
  const wait = Number(page.dataset.from ?? 0) - Date.now();
  if (early && wait <= 0) {
    early.remove();
    page.querySelectorAll("[inert]").forEach((it) => (it.inert = false));
  } else if (early) {
    // browsers wait for 24 days at most
    setTimeout(open, Math.min(wait, 86400000));
  }
}

function toggled(row) {
  const came = row.dataset.came !== "true";
  if (!row.dataset.firm && !came) {
    // it was added here by mistake, and nobody else knows of it
    kept.marks = kept.marks.filter((it) => it.name !== row.dataset.name);
    row.remove();
    write();
    count();
    return;
  }
  note(row.dataset.firm ? { firm: row.dataset.firm, came } : { name: row.dataset.name, came });
}

function added(form) {
  const field = form.elements.name;
  const name = field.value.trim();
  if (!name) {
    field.focus();
    return;
  }
  const there = [...list.children].find((it) => plain(title(it)) === plain(name));
  note(there?.dataset.firm ? { firm: there.dataset.firm, came: true } : { name, came: true });
  field.value = "";
  find("");
}

function note(mark) {
  const same = (it) => (mark.firm ? it.firm === mark.firm : it.name === mark.name);
  kept.marks = [...kept.marks.filter((it) => !same(it)), { ...mark, at: Date.now() }];
  write();
  show(mark);
  send();
}

/** Draws one firm as it is known here. */
function show(mark) {
  let row = [...list.children].find((it) => (mark.firm ? it.dataset.firm === mark.firm : plain(title(it)) === plain(mark.name)));
  if (!row) {
    row = list.firstElementChild?.cloneNode(true) ?? fresh();
    delete row.dataset.firm;
    row.hidden = false;
    row.dataset.name = mark.name;
    row.querySelector(".line-title").textContent = mark.name;
    row.querySelector(".line-note").textContent = page.dataset.unannounced;
    list.prepend(row);
  }
  row.dataset.came = mark.came;
  const button = row.querySelector("button");
  if (button) {
    button.textContent = mark.came ? page.dataset.undo : page.dataset.came;
    button.setAttribute("aria-label", button.textContent + ": " + title(row));
    button.classList.toggle("is-here", mark.came);
    button.classList.toggle("btn-primary", !mark.came);
  }
  count();
}

/** The first row of a list that was empty. */
function fresh() {
  const row = document.createElement("li");
  const text = document.createElement("div");
  const form = document.createElement("form");
  const button = document.createElement("button");
  text.append(Object.assign(document.createElement("span"), { className: "line-title" }), Object.assign(document.createElement("span"), { className: "line-note" }));
  button.className = "btn btn-lg";
  form.append(button);
  row.append(text, form);
  return row;
}

function title(row) {
  return row.querySelector(".line-title").textContent;
}

function count() {
  page.querySelector("[data-door-count]").textContent = [...list.children].filter((it) => it.dataset.came === "true").length;
  page.querySelector("[data-door-all]").textContent = list.children.length;
}

function find(words) {
  for (const row of list.children) {
    row.hidden = !plain(title(row)).includes(plain(words));
  }
}

async function send() {
  if (sending || !adding) {
    return;
  }
  sending = true;
  let sent = false;
  const marks = kept.marks;
  try {
    const answer = await post(marks);
    const { items } = await answer.json();
    // what was marked meanwhile waits for its turn
    kept.marks = kept.marks.filter((it) => !marks.includes(it));
    write();
    told(items);
    say();
    sent = true;
  } catch (failure) {
    say(failure.message);
  } finally {
    sending = false;
  }
  if (sent && kept.marks.length) {
    send();
  }
}

async function post(marks) {
  const body = () => JSON.stringify({ marks: marks.map(({ at, ...it }) => ({ ...it, ago: Math.max(0, Math.round((Date.now() - at) / 1000)) })) });
  const ask = () => fetch(url, { method: "POST", headers: { "Content-Type": "application/json", Accept: "application/json", ...token }, body: body() });
  let answer = await ask();
  if (answer.status === 403) {
    // a page that was kept on the phone has an old token
    const now = new DOMParser().parseFromString(await (await fetch(location.pathname, { cache: "reload" })).text(), "text/html").querySelector("meta[name=csrf]");
    token = now ? { [now.dataset.header]: now.content } : token;
    answer = await ask();
  }
  if (answer.redirected || answer.status === 401) {
    throw new Error(SIGN_IN);
  }
  if (!answer.ok) {
    throw new Error(String(answer.status));
  }
  return answer;
}

/** The list of the server, with what other phones saw; what waits here is newer. */
function told(items) {
  const waiting = new Set(kept.marks.map((it) => it.firm ?? plain(it.name)));
  for (const { firm, came, unannounced } of items) {
    let row = [...list.children].find((it) => it.dataset.firm === firm.id);
    if (!row) {
      row = [...list.children].find((it) => !it.dataset.firm && plain(title(it)) === plain(firm.name));
      if (!row) {
        show({ name: firm.name, came: came === true });
        row = list.firstElementChild;
      }
      row.dataset.firm = firm.id;
      row.querySelector(".line-title").textContent = firm.name;
      row.querySelector(".line-note").textContent = unannounced ? page.dataset.unannounced : "";
    }
    if (!waiting.has(firm.id) && !waiting.has(plain(firm.name))) {
      show({ firm: firm.id, came: came === true });
    }
  }
  const known = new Set(items.map((it) => it.firm.id));
  for (const row of [...list.children]) {
    // it was typed here in another way than the register writes it
    if (!known.has(row.dataset.firm) && !waiting.has(plain(title(row)))) {
      row.remove();
    }
  }
  count();
}

function say(failure) {
  const state = page.querySelector("[data-door-state]");
  const waiting = kept.marks.length;
  state.textContent = waiting ? page.dataset.waiting.replace("#", waiting) : failure ? page.dataset.away : page.dataset.sent;
  state.classList.toggle("is-waiting", waiting > 0);
  if (failure === SIGN_IN) {
    const link = Object.assign(document.createElement("a"), { href: prefixed("/sign-in?to=") + encodeURIComponent(location.pathname.slice(prefixed("").length)), textContent: page.dataset.signIn });
    state.append(" ", link);
  }
}

function read() {
  try {
    return JSON.parse(localStorage.getItem(place)) ?? { marks: [] };
  } catch {
    return { marks: [] };
  }
}

function write() {
  try {
    localStorage.setItem(place, JSON.stringify(kept));
  } catch {
    // a browser that keeps nothing still sends what this page knows
  }
  say();
}

/** Lists of other encounters go from the phone once all their marks are sent. */
function forgetOthers() {
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.startsWith("hito-door-") && key !== place && !JSON.parse(localStorage.getItem(key)).marks.length) {
        localStorage.removeItem(key);
      }
    }
  } catch {
    // nothing was kept
  }
}

/** Where the browser allows it, the page opens without network too. */
async function keepPage() {
  if (!("serviceWorker" in navigator) || !("caches" in window)) {
    return;
  }
  try {
    await navigator.serviceWorker.register(prefixed("/encounters/door-worker.js"), { scope: prefixed("/encounters/") });
    const parts = performance.getEntriesByType("resource").map((it) => new URL(it.name)).filter((it) => it.pathname.startsWith(prefixed("/assets/")));
    const cache = await caches.open(CACHE);
    await cache.addAll([location.pathname, ...new Set(parts.map((it) => it.pathname))]);
  } catch {
    // the marks are kept all the same, as long as the page stays open
  }
}
