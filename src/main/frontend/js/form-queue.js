// The requests of a form run one after the other, because side by side they would undo each other. The form is submitted after
// the last one that changes it. One notice reports those that failed, and offers to send them again.
import { reveal } from "./steps.js";

const queues = new WeakMap();

/**
 * Resolves when the step has run.
 *
 * @param step.run resolves to `failed` if it can be repeated, and to `stop` if a waiting submission must be cancelled. `stop` may
 *     be an element that the user has to see. `focus` moves the focus to the notice
 * @param step.key a later step with this key makes up for a failure
 * @param step.background whether the form may be submitted without waiting for it
 * @param step.immediate whether it runs without waiting for earlier steps
 * @param step.explained whether it explains its failure itself
 */
export function enqueue(form, step) {
  const queue = queues.get(form) ?? { last: Promise.resolve(), changes: 0, failures: new Map() };
  queues.set(form, queue);
  count(form, queue, step, 1);
  return step.immediate ? run(form, queue, step) : (queue.last = queue.last.then(() => run(form, queue, step)).catch(reportError));
}

function count(form, queue, step, change) {
  step.isPending = change > 0;
  queue.changes += step.background ? 0 : change;
  form.ariaBusy = queue.changes ? "true" : null;
}

async function run(form, queue, step) {
  let result;
  try {
    result = await step.run();
  } catch (error) {
    reportError(error);
    result = { failed: true, stop: true };
  }
  if (result?.failed ? queue.failures.set(step.key, step) : queue.failures.delete(step.key)) {
    showFailures(form, queue.failures);
  }
  if (result?.focus) {
    form.querySelector("[data-retry]").focus();
  }
  count(form, queue, step, -1);
  const { submission } = queue;
  if (submission) {
    submission.stop ||= result?.stop;
    if (!queue.changes) {
      queue.submission = undefined;
      submit(form, submission);
    }
  }
}

function showFailures(form, failures) {
  const notice = form.querySelector(".request-failure") ?? createNotice(form, failures);
  const unexplained = [...failures.values()].some((it) => !it.explained);
  const text = unexplained ? textOf(form, "offline") : "";
  if (!failures.size) {
    notice.querySelector(":focus")?.closest("[tabindex]")?.focus({ preventScroll: true });
    notice.remove();
  } else if (notice.firstChild.textContent !== text) {
    notice.firstChild.textContent = text;
  }
}

function createNotice(form, failures) {
  const notice = element("div", { className: "request-failure" });
  const alert = element("p", { role: "alert" });
  const retry = element("button", { type: "button", className: "btn", textContent: textOf(form, "tryAgain") });
  retry.dataset.retry = "";
  retry.addEventListener("click", () => {
    alert.textContent = ""; // so that another failure is announced
    failures.forEach((step) => step.isPending || enqueue(form, step));
  });
  notice.append(alert, retry);
  const status = form.querySelector("[data-draft-status]");
  (status ?? form)[status ? "append" : "prepend"](notice);
  return notice;
}

/** Whether the button asks the server to change the fields, so that the page can stay. */
export function isRowAction(button) {
  return button?.name === "_action" && button.value.includes(":") && button.closest(".hf-form") !== null;
}

// On the window and capturing, so that no other script takes the form for submitted.
window.addEventListener("submit", (event) => {
  const { target: form, submitter: button } = event;
  form.querySelector(".submit-note")?.remove();
  if (queues.get(form)?.changes && !isRowAction(button)) {
    event.preventDefault();
    event.stopImmediatePropagation();
    queues.get(form).submission = { button };
    showNote(form, button?.closest(".actions"), "submitWaits");
  }
}, true);

function submit(form, { button, stop }) {
  form.querySelector(".submit-note")?.remove();
  if (!stop) {
    form.requestSubmit(button?.isConnected ? button : form.querySelector("[name=_action][value=refresh]"));
  } else if (stop.isConnected) {
    showNote(form, stop.closest(".hf-report, .hf-field"), "submitCancelled");
    reveal(stop);
  } else {
    showNote(form, button?.closest(".actions"), "submitCancelled");
  }
}

export function showNote(form, place, text) {
  const note = element("p", { className: "submit-note", role: "status" });
  place?.append(note);
  // A screen reader announces only text that arrives after its live region.
  requestAnimationFrame(() => (note.textContent = textOf(form, text)));
}

/** @param name of a data attribute of the page's body or of the form's fields */
function textOf(form, name) {
  return document.body.dataset[name] ?? form.querySelector(".hf-form").dataset[name];
}

function element(tag, properties) {
  return Object.assign(document.createElement(tag), properties);
}
