// If the server cannot be reached, a submission replaces the page with the browser's error page. So a form that has text is
// submitted only after the server has responded.
import { enqueue, isRowAction, showNote } from "./form-queue.js";
import { request } from "./form-request.js";
import { prefixed } from "./prefix.js";

const WITH_TEXT = "[method=post]:is(#confirmation, #unsent, :has(.hf-form, textarea, input:is([type=text], :not([type]))))";
const SLOW = 1000;

let latest;
let reached = false;

document.addEventListener("submit", (event) => {
  const { target: form, submitter: button } = event;
  if (!reached && !event.defaultPrevented && needsCheck(form, button)) {
    event.preventDefault();
    whenReachable(form, button, () => form.requestSubmit(button));
  }
});

/** A row's editor sends its form itself, and a row action loads a page only after a response. */
function needsCheck(form, button) {
  return form.matches(WITH_TEXT) && !form.matches(".row-editor *, :has([type=password])") && !isRowAction(button);
}

export function whenReachable(form, button, submit) {
  const step = { key: "submit", background: true, immediate: true };
  const run = async () => {
    const turn = (latest = {});
    const timer = setTimeout(() => showNote(form, button?.closest(".actions"), "sending"), SLOW);
    const { failed } = await request(prefixed("/actuator/health/liveness"));
    clearTimeout(timer);
    if (turn === latest && failed) {
      form.querySelector(".submit-note")?.remove();
      // Once the user has typed more, Try again must not submit it.
      form.addEventListener("input", () => enqueue(form, { ...step, run() {} }), { once: true });
      return { failed, focus: true };
    }
    reached = true;
    try {
      return turn === latest && submit();
    } finally {
      reached = false;
    }
  };
  needsCheck(form, button) ? enqueue(form, { ...step, run }) : submit();
}
