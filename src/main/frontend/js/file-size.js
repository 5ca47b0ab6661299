/** Rejects an oversized file before the upload, because the server would close the connection before the browser reads the reason. */
document.addEventListener("change", ({ target: field }) => {
  if (field.dataset.maxBytes) {
    const tooLarge = [...field.files].some((file) => file.size > Number(field.dataset.maxBytes));
    field.setCustomValidity(tooLarge ? field.dataset.tooLarge : "");
    field.reportValidity();
  }
});
