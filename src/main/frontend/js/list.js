// Adds "select all" to lists with bulk actions, and enables their buttons only when a row is selected.
for (const all of document.querySelectorAll("[data-select-all]")) {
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

// On a phone, the menu above a list is one row that scrolls. Not every browser supports scroll-initial-target.
const menu = document.querySelector("#page > .sub-menu");
const current = menu?.querySelector("[aria-current]");
if (current && menu.scrollWidth > menu.clientWidth) {
  menu.scrollLeft += current.getBoundingClientRect().left - menu.getBoundingClientRect().left - menu.clientWidth / 3;
}
