/** Spreadsheet cells that are pasted into the first column of a grid become new rows. */
document.addEventListener("paste", (event) => {
  const grid = event.target.closest?.(".hf-grid-cells > :first-child")?.closest(".hf-grid");
  const text = event.clipboardData?.getData("text/plain") ?? "";
  if (grid && /[\t\n]/.test(text.trim())) {
    event.preventDefault();
    grid.querySelector(".hf-grid-import textarea").value = text;
    grid.form.requestSubmit(grid.querySelector(".hf-grid-import button"));
  }
});
