// Keeps the drop-down lists that choose a row of another list, such as the ends of a connection, up to date with that list.
import { setOptions } from "./form-patch.js";

document.addEventListener("change", ({ target }) => target.form && update(target.form, target.name?.replace(/\[\d+\]/, "")));
document.addEventListener("hito:rows", ({ target }) => {
  new Set([...target.querySelectorAll("[data-one-of]")].map((it) => it.dataset.oneOf)).forEach((column) => update(target, column));
});

function update(form, column) {
  const selects = [...form.querySelectorAll("select[data-one-of]")].filter((it) => it.dataset.oneOf === column);
  const rows = selects.length === 0 ? [] : [...form.querySelectorAll(".hf-row[data-key] [name]")]
    .filter((it) => it.name.replace(/\[\d+\]/, "") === column)
    .map((it) => ({ name: it.value.trim(), value: `_row:${it.closest(".hf-row").dataset.key}` }));
  for (const select of rows.length > 0 ? selects : []) {
    const options = rows.filter((it) => it.name || it.value === select.value).map((it) => new Option(it.name, it.value));
    setOptions(select, [...select.querySelectorAll("[value=''], [data-unknown]"), ...options]);
  }
}
