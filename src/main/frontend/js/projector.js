// The projector's page: it shows one slide at a time, and follows the session by asking for itself again.
const POLL = 2000;
const PATIENCE = 8000;
const TURN = 15000;
const STEPS = { ArrowRight: 1, ArrowDown: 1, PageDown: 1, " ": 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1, Home: -Infinity, End: Infinity };

let deck = document.querySelector(".deck");
let source = deck.outerHTML;
let place = 0;
let turns;
let asked = 0;
let answered = 0;

function show(wanted) {
  const slides = [...deck.children];
  place = Math.max(0, Math.min(wanted, slides.length - 1));
  slides.forEach((slide, index) => (slide.hidden = index !== place));
}

/** An agenda, a vote or a result that needs several slides shows them in turn, until somebody takes over. */
function begin() {
  show(0);
  clearInterval(turns);
  turns = setInterval(() => show((place + 1) % Math.max(1, Number(deck.dataset.cycle))), TURN);
}

function move(step) {
  clearInterval(turns);
  show(place + step);
}

function replace(next) {
  if (next.outerHTML === source) {
    return;
  }
  const sameScene = source !== "" && next.dataset.scene === deck.dataset.scene;
  source = next.outerHTML;
  deck.replaceWith(next);
  deck = next;
  if (sameScene) {
    show(place);
  } else {
    begin();
  }
}

function report(trouble) {
  document.body.classList.toggle("is-offline", trouble === "offline");
  document.querySelectorAll("p.trouble[id]").forEach((notice) => (notice.hidden = notice.id !== trouble));
}

/** Requests may overlap, so that one that hangs delays nothing. Only the newest answer counts. */
async function follow() {
  const number = ++asked;
  const answer = await fetch(location.href, { headers: { "HX-Request": "true" }, signal: AbortSignal.timeout(PATIENCE) })
    .then(async (response) => ({ status: response.status, page: await response.text() }))
    .catch(() => ({ status: 0, page: "" }));
  if (number < answered) {
    return;
  }
  const next = new DOMParser().parseFromString(answer.page, "text/html").querySelector(".deck");
  if (next) {
    answered = number;
    replace(next);
    report(null);
  } else if ([401, 403, 404].includes(answer.status)) {
    answered = number;
    source = "";
    deck.replaceChildren();
    report("refused");
  } else {
    report("offline");
  }
}

document.addEventListener("keydown", (event) => {
  if (event.key in STEPS && !event.altKey && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    move(STEPS[event.key]);
  }
});
document.addEventListener("click", (event) => move(event.clientX < innerWidth / 4 ? -1 : 1));
window.addEventListener("online", follow);
setInterval(follow, POLL);
begin();
