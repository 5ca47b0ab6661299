// Saves the draft of a form with data-autosave-url while its user types, and recovers when that fails.
import "./unsaved-input.js";
import { sendDraft, survivesLeaving } from "./draft-request.js";
import { hasStatus, showStatus } from "./draft-status.js";
import { enqueue } from "./form-queue.js";
import { typedValues } from "./form-request.js";
import { forgetPending, keepPending, restorePending } from "./pending-draft.js";
import { onReturn, resumeSession } from "./session.js";

const PAUSE = 1200;
/** Somebody who types without a pause is saved this often. */
const LONGEST_WAIT = 10000;
const RETRY = 15000;
/** In these states a request would only be refused again until the session is back. */
const WITHOUT_SESSION = ["signed-out", "other-account"];
const TEMPORARY = [...WITHOUT_SESSION, "offline", "failed"];

const form = document.querySelector("form[data-autosave-url]");
/** When the oldest change was made that is not on its way to the server. */
let changedAt;
/** Whether there are changes that the server has not confirmed. */
let unconfirmed = false;
/** The state of the last save, if it failed. */
let failure;
let submitted = false;
/** The next page may have been rendered before a save that this page still sees confirmed. */
let leaving = false;
let timer;
/** The save that waits for the form's other requests. */
let waiting;
let latestSave = 0;

restorePending(form);
if (form) {
  ["input", "change", "hito:rows"].forEach((type) => form.addEventListener(type, changed));
  form.addEventListener("submit", submitOnceSaved, true);
  // On the window, so that a script that handles the button itself has had its turn.
  window.addEventListener("submit", stopSaving);
  window.addEventListener("pagehide", saveBeforeLeaving);
  window.addEventListener("beforeunload", askBeforeLeaving);
  document.addEventListener("visibilitychange", () => document.hidden && saveBeforeLeaving());
  // Saving without a change tells the user what others have done meanwhile.
  onReturn(() => submitted || saveInTurn());
  if (hasStatus(form, "unsaved")) {
    changed({ target: form });
  }
}

function changed({ target }) {
  if (target.type === "file" || target.closest("#draft-review")) {
    return;
  }
  const revision = form.elements._revision;
  if (revision) {
    revision.value = Math.max(Date.now(), Number(revision.value) + 1);
  }
  submitted = false;
  leaving = false;
  unconfirmed = true;
  changedAt ??= Date.now();
  if (!failure && !hasStatus(form, "changed", "conflict")) {
    showStatus(form, "saving");
  }
  saveIn(Math.min(PAUSE, changedAt + LONGEST_WAIT - Date.now()));
}

function saveIn(delay) {
  clearTimeout(timer);
  timer = setTimeout(saveInTurn, delay);
}

function typed() {
  const values = typedValues(form);
  values.delete("_csrf");
  return values;
}

function keep() {
  keepPending(form, typed(), true);
}

function saveInTurn() {
  const run = async () => {
    waiting = undefined;
    await (submitted || save());
    return { failed: failure === "offline" || failure === "failed" };
  };
  return (waiting ??= enqueue(form, { key: "draft", background: true, explained: true, run }));
}

async function save(keepalive = false) {
  clearTimeout(timer);
  const turn = ++latestSave;
  const body = typed();
  changedAt = undefined;
  if (unconfirmed) {
    keepPending(form, body, failure !== undefined || !navigator.onLine);
  }
  const session = WITHOUT_SESSION.includes(failure) ? await resumeSession() : "signed-in";
  const result = session === "signed-in" ? await sendDraft(form.dataset.autosaveUrl, body, keepalive) : { state: session };
  if (turn === latestSave && !submitted) {
    (result.base === undefined ? failed : saved)(result);
  }
}

function saved({ state, message, base }) {
  const hadChanges = unconfirmed;
  unconfirmed = changedAt !== undefined;
  failure = undefined;
  if (!leaving) {
    forgetPending(form);
  }
  if (form.elements._base) {
    form.elements._base.value = base;
  }
  if (state === "saved" && unconfirmed) {
    showStatus(form, "saving");
  } else if (state !== "saved" || hadChanges || !hasStatus(form, "new", "saved", "restored")) {
    showStatus(form, state, message);
  }
}

function failed({ state, message }) {
  failure = state;
  if (unconfirmed) {
    keep();
  }
  showStatus(form, state, message);
  if (TEMPORARY.includes(state) && changedAt === undefined) {
    saveIn(RETRY);
  }
}

/** Without a session, submitting would replace the page that has the text. */
async function submitOnceSaved(event) {
  if (!WITHOUT_SESSION.includes(failure)) {
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
  await saveInTurn();
  if (WITHOUT_SESSION.includes(failure)) {
    form.querySelector("[data-draft-status]").focus();
  } else {
    form.requestSubmit(event.submitter);
  }
}

function stopSaving(event) {
  if (event.target === form && !event.defaultPrevented) {
    submitted = true;
    clearTimeout(timer);
    forgetPending(form);
  }
}

function saveBeforeLeaving() {
  if (submitted || changedAt === undefined) {
    return;
  }
  if (failure) {
    keep();
  } else {
    save(survivesLeaving(typed()));
  }
}

/** Asks only if something would be lost. */
function askBeforeLeaving(event) {
  leaving = !failure;
  const tooLong = changedAt !== undefined && !survivesLeaving(typed());
  saveBeforeLeaving();
  if (!submitted && ((failure && unconfirmed) || tooLong || [...form.elements].some((field) => field.files?.length))) {
    event.preventDefault();
  }
}
