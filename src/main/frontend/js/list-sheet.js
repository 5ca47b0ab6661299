// The spreadsheet that is chosen for a list. It is sent only with that list's button, and stays chosen until then.
const PREFIX = "_sheet.";

/** The file field that the button imports. Undefined for other buttons, and for a paste into a cell, which borrows the button. */
export function sheetOf(button) {
  const panel = button.closest(".hf-paste");
  const field = panel?.querySelector(`[name^="${PREFIX}"]`);
  return field?.files.length && !panel.querySelector("[name=_cell]") ? field : undefined;
}

/** Moves the chosen files into the server's new version of the form, except the one that was sent. */
export function keepSheets(form, fresh, sentFile) {
  for (const field of form.querySelectorAll(`[name^="${PREFIX}"]`)) {
    if (field.files.length && field.files[0] !== sentFile) {
      const copy = fresh.querySelector(`[name="${CSS.escape(field.name)}"]`);
      copy?.closest("details").setAttribute("open", "");
      copy?.replaceWith(field);
    }
  }
}
