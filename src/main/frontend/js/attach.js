import { csrf } from "./csrf.js";
import { delaySubmit } from "./delayed-submit.js";

/** The file fields whose upload is running, and whether their user has chosen another file since. */
const uploading = new WeakMap();

/** A chosen file is uploaded at once and listed in its field, so that the draft includes it. */
document.addEventListener("change", ({ target: field }) => {
  const mark = field.closest(".hf-field")?.querySelector("[data-keeping]");
  if (field.type !== "file" || !field.files.length || !mark) {
    return;
  }
  const isRunning = uploading.has(field);
  uploading.set(field, isRunning);
  if (!isRunning) {
    delaySubmit(field.form, upload(field, mark), mark.dataset.submitLater);
  }
});

/** Resolves to the field if the server refuses its file. */
async function upload(field, mark) {
  const { form } = field;
  const part = field.closest(".hf-field");
  const idWhenSent = part.id;
  mark.textContent = mark.dataset.keeping;
  const page = await sent(form, field);
  const chosenSince = uploading.get(field) ? [...field.files] : [];
  uploading.delete(field);
  if (!part.isConnected) {
    return undefined; // a row action has sent the file meanwhile
  }
  if (part.id !== idWhenSent) {
    // The field's row has moved, and the response has another row in its place.
    choose(field, [...field.files]);
    return undefined;
  }
  const fresh = page?.getElementById(part.id);
  const refusal = page?.querySelector("#page .notice.is-bad p, .trouble .lead");
  if (fresh && !refusal) {
    replace(part, fresh, field);
    form.dispatchEvent(new Event("hito:rows", { bubbles: true }));
  } else {
    // A refused file is removed. One that did not arrive stays chosen, and is sent with the form.
    mark.textContent = refusal?.textContent ?? mark.dataset.waiting;
    mark.className = "hf-error";
    if (refusal) {
      field.value = "";
    }
  }
  choose(document.getElementById(field.id), chosenSince);
  return refusal ? field : undefined;
}

/** A user who has moved on to another field keeps the focus there. */
function replace(part, fresh, field) {
  const hadFocus = part.contains(document.activeElement);
  part.replaceWith(document.importNode(fresh, true));
  if (hadFocus) {
    document.getElementById(field.id)?.focus({ preventScroll: true });
  }
}

function choose(field, files) {
  if (field && files.length) {
    const selection = new DataTransfer();
    files.forEach((file) => selection.items.add(file));
    field.files = selection.files;
    field.dispatchEvent(new Event("change", { bubbles: true }));
  }
}

async function sent(form, field) {
  const data = new FormData(form);
  for (const [key, value] of [...data]) {
    if (value instanceof File && key !== field.name) {
      data.delete(key);
    }
  }
  data.set("_action", "refresh");
  try {
    const answer = await fetch(form.getAttribute("action"), { method: "POST", body: data, headers: csrf() });
    return new DOMParser().parseFromString(await answer.text(), "text/html");
  } catch {
    return null;
  }
}
