// Brings the rows and totals of a page up to date after an edit. No row moves, appears or disappears.
import { request } from "./form-request.js";

/** Returns nothing if the server cannot be reached or the session has ended. */
export async function fetchPage(address, body) {
  const response = await request(address, { body });
  const page = response.page();
  // The layout has this template only for a user who is signed in.
  return page.getElementById("row-editor") && { ...response, page, form: page.querySelector("#page > form[method=post]:not(#unsent)") };
}

/** Returns whether the saved row now shows its new values. `landing` is the page to which the save led. */
export async function refreshRows(saved, landing) {
  const here = location.href.split("#")[0];
  const response = landing.url === here ? landing : await fetchPage(here);
  if (!response?.ok) return false;
  for (const total of document.querySelectorAll("[data-edit-total]")) {
    total.replaceChildren(...(response.page.getElementById(total.id)?.childNodes ?? []));
  }
  const fresh = rowsOf(response.page);
  const key = keyOf(saved);
  if (!fresh.has(key)) fresh.set(key, await findMissing(key, fresh));
  for (const [id, row] of rowsOf(document)) {
    if (fresh.get(id)) update(row, fresh.get(id));
  }
  return Boolean(fresh.get(key));
}

/** A saved row may have left the filter, or a new record may have replaced it, as for a contact with another mail address. */
async function findMissing(key, fresh) {
  const shown = rowsOf(document);
  const added = [...fresh.keys()].filter((it) => !shown.has(it));
  if (added.length === 1 && (await fetchPage(key))?.form === null) return fresh.get(added[0]);
  const unfiltered = location.search ? await fetchPage(location.pathname) : null;
  return unfiltered && rowsOf(unfiltered.page).get(key);
}

function rowsOf(page) {
  const rows = [...page.querySelectorAll(":is(tr, li) a[data-edit]")].map((link) => link.closest("tr, li"));
  return new Map(rows.map((row) => [keyOf(row), row]));
}

function keyOf(row) {
  return row.querySelector("a[data-edit]").getAttribute("href");
}

/** The row keeps its checkbox, and with it the selection. */
function update(row, fresh) {
  const checkbox = row.querySelector(".list-select");
  if (checkbox) fresh.querySelector(".list-select")?.remove();
  row.replaceChildren(...(checkbox ? [checkbox] : []), ...fresh.childNodes);
}
