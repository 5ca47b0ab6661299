import { csrf } from "./csrf.js";
import { enqueue } from "./form-queue.js";
import { keepRow, nameAfter } from "./list-row-ids.js";

/** The file fields whose upload waits or runs, and whether their user has chosen another file since it began. */
const uploading = new WeakMap();

/** A chosen file is uploaded at once and listed in its field, so that the draft includes it. */
document.addEventListener("change", ({ target: field }) => {
  const mark = field.closest(".hf-field")?.querySelector("[data-keeping]");
  if (field.type !== "file" || !field.files.length || !mark) {
    return;
  }
  const isQueued = uploading.has(field);
  uploading.set(field, isQueued);
  mark.textContent = mark.dataset.keeping;
  mark.className = "small";
  if (!isQueued) {
    enqueue(field.form, () => upload(field, mark));
  }
});

/** Moves the file fields that have a chosen file or a refusal into the server's new version of the form, which has neither. */
export function keepFileFields(form, fresh, action) {
  for (const mark of form.querySelectorAll("[data-keeping]:not(:empty)")) {
    const field = mark.previousElementSibling;
    keepRow(field.name, form, fresh, action);
    const copy = fresh.querySelector(`[type=file][name="${CSS.escape(nameAfter(field.name, form, fresh))}"]`);
    if (copy) {
      copy.getAttributeNames().forEach((name) => field.setAttribute(name, copy.getAttribute(name)));
      copy.closest("details")?.setAttribute("open", "");
      copy.nextElementSibling.replaceWith(mark);
      copy.replaceWith(field);
    }
  }
}

/** Resolves to the field if the server refuses its file. */
async function upload(field, mark) {
  const { form } = field;
  const part = field.closest(".hf-field");
  const idWhenSent = part.id;
  uploading.set(field, false);
  const page = part.isConnected ? await sent(form, field) : null;
  const chosenSince = uploading.get(field) ? [...field.files] : [];
  uploading.delete(field);
  if (!part.isConnected) {
    return undefined; // its row was removed, or an answer has hidden it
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
