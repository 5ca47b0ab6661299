import { whenReachable } from "./submit-check.js";

const sure = new WeakSet();

document.addEventListener("submit", async (event) => {
  const question = event.submitter?.dataset.confirm ?? event.target.dataset.confirm;
  if (!question || sure.delete(event.target)) {
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
  const subject = event.target.dataset.confirmSubject ?? document.querySelector("main h1")?.textContent;
  if (await agreed(question, subject)) {
    whenReachable(event.target, event.submitter, () => submitConfirmed(event.target, event.submitter));
  }
}, true);

/** The dialog has asked, so the server does not show its confirmation page. */
function submitConfirmed(form, button) {
  const answer = Object.assign(document.createElement("input"), { type: "hidden", name: "_confirmed", value: "true" });
  sure.add(form);
  form.append(answer);
  form.requestSubmit(button);
  answer.remove();
}

export function agreed(question, subject = "") {
  const dialog = document.getElementById("ask");
  Object.assign(dialog.querySelector("#ask-subject"), { textContent: subject, hidden: !subject });
  dialog.querySelector("#ask-text").textContent = question;
  dialog.returnValue = "no";
  dialog.showModal();
  return new Promise((answer) => dialog.addEventListener("close", () => answer(dialog.returnValue === "yes"), { once: true }));
}
