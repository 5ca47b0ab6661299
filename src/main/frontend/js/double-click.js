// Ignores the second click of a double click. After a submission, the browser then shows the first response, which may contain a
// secret. After a row action, another row's button may be under the pointer by then.
import { isRowAction } from "./form-queue.js";

let submission;
let changesRows;

document.addEventListener("submit", (event) => (submission = event));

for (const type of ["mousedown", "click"]) {
  window.addEventListener(type, (event) => {
    if (event.detail <= 1) {
      changesRows = isRowAction(event.target.closest?.("button"));
    } else if (changesRows || (submission?.submitter?.contains(event.target) && !submission.defaultPrevented)) {
      event.preventDefault();
      event.stopPropagation();
    }
  }, true);
}
