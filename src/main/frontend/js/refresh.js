// Shows and hides the parts of a form that depend on its answers.
import { patch } from "./form-patch.js";
import { enqueue } from "./form-queue.js";
import { request, typedValues } from "./form-request.js";
import { renumber } from "./list-order.js";

/** What was typed in a part that an answer has hidden, until another answer shows it again. */
const hiddenContent = new WeakMap();
let latest = 0;

document.addEventListener("change", ({ target }) => {
  if (target.form?.dataset.refreshUrl && decides(target, target.form)) {
    refreshSoon(target.form);
  }
});

/** A field decides if it, or a list of names somewhere in the form, says so; a row's field is named without its row. */
function decides(field, form) {
  const unrowed = field.name.replace(/\[\d+\]/g, "");
  return field.closest("[data-decides]") !== null
    || [form, ...form.querySelectorAll("[data-depends-on]")].some((part) =>
      (part.dataset.dependsOn ?? "").split(/[\s,]+/).some((wanted) => wanted === field.name || wanted === unrowed));
}

function refreshSoon(form) {
  const turn = ++latest;
  enqueue(form, { key: "refresh", background: true, run: () => turn === latest && refresh(form, turn) });
}

async function refresh(form, turn) {
  // The response has the ids that the parts have now, also if their rows move meanwhile.
  const parts = [...form.querySelectorAll("[data-depends-on][id], [data-live][id]")].map((part) => [part, part.id]);
  const response = await request(form.dataset.refreshUrl, { body: typedValues(form), headers: { "HX-Request": "true" } });
  if (response.ok && turn === latest) {
    const page = response.page();
    parts.forEach(([part, id]) => part.isConnected && update(form, part, page.getElementById(id)));
    form.dispatchEvent(new Event("hito:shown", { bubbles: true }));
  }
  return { failed: response.failed };
}

function update(form, part, fresh) {
  if (!fresh || (fresh.hidden === part.hidden && (!part.matches("[data-live]") || fresh.isEqualNode(part)))) {
    return;
  }
  const typed = hiddenContent.get(part);
  hiddenContent.set(part, fresh.hidden ? [...part.childNodes] : undefined);
  if (fresh.hidden) {
    part.replaceChildren();
  }
  patch(part, fresh, new Map());
  if (typed && !fresh.hidden) {
    part.replaceChildren(...typed);
    renumber(part);
    if (part.querySelector("[data-depends-on]")) {
      refreshSoon(form); // the server has not seen the answers that came back
    }
  }
}
