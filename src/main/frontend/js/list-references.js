// Keeps the drop-down lists that choose a row of another list, such as the ends of a connection, up to date with that list.
document.addEventListener("change", ({ target }) => target.form && update(target.form, target.name?.replace(/\[\d+\]/, "")));

function update(form, column) {
  const selects = [...form.querySelectorAll("select[data-one-of]")].filter((it) => it.dataset.oneOf === column);
  const rows = selects.length === 0 ? [] : [...form.elements]
    .filter((it) => it.name.replace(/\[\d+\]/, "") === column)
    .map((it) => ({ name: it.value.trim(), id: it.closest(".hf-row").querySelector("[data-row-id]")?.value }))
    .filter((it) => it.id);
  for (const select of rows.length > 0 ? selects : []) {
    const chosen = select.value;
    const options = rows.map(({ name, id }) => new Option(name, `_row:${id}`)).filter((it) => it.text || it.value === chosen);
    select.replaceChildren(...select.querySelectorAll("[value=''], [data-unknown]"), ...options);
    select.value = chosen;
  }
}
