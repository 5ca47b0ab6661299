// Adds "select all" to lists with bulk actions, and enables their buttons only when a row is selected.
const enhanceAll = () => document.querySelectorAll("[data-select-all][hidden]").forEach(enhance);
document.addEventListener("htmx:after:process", enhanceAll);
enhanceAll();

function enhance(all) {
  const form = document.getElementById(all.dataset.selectAll);
  const boxes = [...form.elements].filter((it) => it.type === "checkbox");
  const update = () => {
    const selected = boxes.filter((it) => it.checked).length;
    all.checked = selected === boxes.length;
    all.indeterminate = selected > 0 && selected < boxes.length;
    for (const button of form.querySelectorAll("button")) button.disabled = selected === 0;
  };
  all.addEventListener("change", () => {
    for (const box of boxes) box.checked = all.checked;
    update();
  });
  for (const box of boxes) box.addEventListener("change", update);
  window.addEventListener("pageshow", update);
  all.hidden = false;
  update();
}
