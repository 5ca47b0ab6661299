// Finds the rows of a form in the server's new version of it. Rows keep their ids there, but not their numbers.
import { renumber } from "./list-order.js";

const ID = "_row.";

/** The name that a field has in the new version; undefined if its row is gone. */
export function nameAfter(name, form, fresh) {
  return followName(name, form)(fresh);
}

/** Returns a function that gives the field's name in a later version of the form. */
export function followName(name, form) {
  const id = rowIdOf(name, form);
  if (!id) {
    return () => name;
  }
  const list = id.name.slice(0, id.name.indexOf("[") + 1);
  return (fresh) => {
    const now = fresh.querySelector(`[name^="${list}"][value="${id.value}"]`);
    return now ? now.name.slice(ID.length) + name.slice(name.indexOf("]") + 1) : undefined;
  };
}

/** A paste drops blank rows. If the user has typed into one meanwhile, this adds it to the end of the new list. */
export function keepRow(name, form, fresh, action) {
  const id = rowIdOf(name, form);
  if (!id || action === `remove:${id.name.slice(ID.length)}` || nameAfter(name, form, fresh)) {
    return;
  }
  const list = fresh.querySelector(`#${id.closest(".hf-list-set").id}`);
  const rows = list?.querySelector(".hf-rows");
  if (rows) {
    const row = id.closest(".hf-row").cloneNode(true);
    renumber(list, [[row, rows.querySelectorAll(".hf-row").length]]);
    rows.append(row);
  }
}

/** The hidden input with the id of a field's row. Only rows that can be removed have one. */
function rowIdOf(name, form) {
  return form.querySelector(`[name="${CSS.escape(ID + name.slice(0, name.indexOf("]") + 1))}"]`);
}
