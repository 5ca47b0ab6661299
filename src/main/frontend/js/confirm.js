const sure = new WeakSet();

document.addEventListener("submit", async (event) => {
  const question = event.submitter?.dataset.confirm ?? event.target.dataset.confirm;
  if (!question || sure.delete(event.target)) {
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
  if (await agreed(question)) {
    sure.add(event.target);
    // The dialog has asked, so the server does not show its confirmation page.
    const answer = Object.assign(document.createElement("input"), { type: "hidden", name: "_confirmed", value: "true" });
    event.target.append(answer);
    event.target.requestSubmit(event.submitter);
    answer.remove();
  }
}, true);

export function agreed(question) {
  const dialog = document.getElementById("ask");
  dialog.querySelector("#ask-text").textContent = question;
  dialog.returnValue = "no";
  dialog.showModal();
  return new Promise((answer) => dialog.addEventListener("close", () => answer(dialog.returnValue === "yes"), { once: true }));
}
