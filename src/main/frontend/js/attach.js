// A chosen file is uploaded at once and listed in its field, so that the draft includes it.
import { patch, snapshot } from "./form-patch.js";
import { enqueue } from "./form-queue.js";
import { bodyFor, request } from "./form-request.js";

document.addEventListener("change", ({ target: field }) => {
  const status = field.type === "file" && field.closest(".hf-field")?.querySelector("[data-keeping]");
  if (status && field.files.length) {
    const files = [...field.files];
    show(status, status.dataset.keeping);
    // The field is gone if its row was removed, or an answer has hidden it.
    enqueue(field.form, { key: files.map((it) => it.name).join(), run: () => field.isConnected && upload(field, files, status) });
  }
});

async function upload(field, files, status) {
  const { form } = field;
  const part = field.closest(".hf-field");
  const sent = snapshot(part);
  const body = bodyFor(form, "refresh");
  // Pasted and ticked rows would be added on the way.
  [...body.keys()].filter((name) => /^_(pasted|carry)\./.test(name)).forEach((name) => body.delete(name));
  files.forEach((file) => body.append(field.name, file));
  show(status, status.dataset.keeping);
  const response = await request(form.getAttribute("action"), { body });
  const page = response.page();
  const fresh = page.getElementById(part.id);
  const refusal = !response.failed && page.querySelector("#page .notice.is-bad p, .trouble .lead")?.textContent;
  const isStillChosen = field.files[0] === files[0];
  if (!fresh && !refusal) {
    // A file that did not arrive stays chosen, and is sent with the form.
    show(status, status.dataset.waiting, "hf-error");
    return { failed: true, stop: !isStillChosen };
  }
  if (isStillChosen) {
    field.value = "";
  }
  if (refusal) {
    show(status, refusal, "hf-error");
    return { stop: field };
  }
  show(status, "");
  patch(part, fresh, sent);
  form.dispatchEvent(new Event("hito:rows", { bubbles: true }));
  return undefined;
}

function show(status, textContent, className = "small") {
  Object.assign(status, { textContent, className });
}
