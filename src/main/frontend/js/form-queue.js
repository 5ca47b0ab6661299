// The requests that change a form's fields run one after the other, and the form is submitted after the last of them. Side by
// side they would undo each other, and a late response would be saved as a newer draft while the form is on its way.
import { reveal } from "./steps.js";

const ROW_ACTION = /^(add|remove|detach|import|carry|settle|reread|undo):/;

/** Only a form with a running step has a queue. */
const queues = new WeakMap();

/** Whether the button changes rows or attachments in place, without leaving the page. */
export function isRowAction(button) {
  return button?.name === "_action" && ROW_ACTION.test(button.value);
}

/** @param step resolves to an element if the user has to see it, which cancels a submission that waits */
export function enqueue(form, step) {
  if (queues.has(form)) {
    queues.get(form).steps.push(step);
  } else {
    run(form, { steps: [step], idleSteps: [] });
  }
}

/** Runs the action when no step waits, so that a step that it enqueues comes next. */
export function whenIdle(form, action) {
  if (queues.has(form)) {
    queues.get(form).idleSteps.push(action);
  } else {
    action();
  }
}

/** Drops all that waits, because the page is being left. */
export function clearQueue(form) {
  Object.assign(queues.get(form), { steps: [], idleSteps: [], submission: undefined });
}

// On the window and capturing, so that no other script takes the form for submitted.
window.addEventListener("submit", (event) => {
  const form = event.target;
  if (isRowAction(event.submitter)) {
    return;
  }
  form.querySelector(".submit-note")?.remove();
  if (queues.has(form)) {
    event.preventDefault();
    event.stopImmediatePropagation();
    queues.get(form).submission = { button: event.submitter };
    showNote(form, event.submitter?.closest(".actions"), "submitWaits");
  }
}, true);

async function run(form, queue) {
  queues.set(form, queue);
  for (let step; (step = queue.steps.shift() ?? queue.idleSteps.shift()); ) {
    try {
      const unseen = await step();
      if (unseen && queue.submission) {
        Object.assign(queue.submission, { cancelled: true, unseen });
      }
    } catch (error) {
      reportError(error);
      Object.assign(queue.submission ?? {}, { cancelled: true });
    }
  }
  queues.delete(form);
  if (queue.submission && form.isConnected) {
    submit(form, queue.submission);
  }
}

function submit(form, { button, cancelled, unseen }) {
  form.querySelector(".submit-note")?.remove();
  if (!cancelled) {
    form.requestSubmit(current(form, button));
  } else if (unseen?.isConnected) {
    showNote(form, unseen.closest(".hf-report, .hf-field"), "submitCancelled");
    reveal(unseen);
  } else {
    showNote(form, current(form, button)?.closest(".actions"), "submitCancelled");
  }
}

/** A response may have replaced the button with a copy. */
function current(form, button) {
  if (!button || button.isConnected) {
    return button;
  }
  const withValue = (value) => form.querySelector(`[name=_action][value="${CSS.escape(value)}"]`);
  return withValue(button.value) ?? withValue("refresh");
}

/** @param text the name of a data attribute of the form's fields */
function showNote(form, place, text) {
  const note = Object.assign(document.createElement("p"), { className: "submit-note", role: "status" });
  place?.append(note);
  // A screen reader announces only text that arrives after its live region.
  requestAnimationFrame(() => (note.textContent = form.querySelector("[data-submit-waits]").dataset[text]));
}
