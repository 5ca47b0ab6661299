// Shows the unit of the chosen option beside a number. Without script, the option's label names the unit.
function showUnits() {
  for (const unit of document.querySelectorAll("[data-unit-choice]")) {
    unit.hidden = unit.closest("form").elements[unit.dataset.unitChoice].value !== unit.dataset.option;
  }
}

document.addEventListener("change", showUnits);
document.addEventListener("hito:rows", showUnits);
window.addEventListener("pageshow", showUnits);
