let submission;

document.addEventListener("submit", (event) => (submission = event));

/** Ignores the second click of a double click, so that the browser shows the first response, which may contain a secret. */
document.addEventListener("click", (event) => {
  if (event.detail > 1 && submission?.submitter?.contains(event.target) && !submission.defaultPrevented) {
    event.preventDefault();
  }
});
