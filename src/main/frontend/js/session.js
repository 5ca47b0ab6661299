// Lets an open page go on after its user has signed in again, which replaces the CSRF token.
import { request } from "./form-request.js";
import { prefixed } from "./prefix.js";

/** The id of the person for whom this page was rendered. */
export const author = authorOf(document);

function authorOf(page) {
  return page.querySelector("input[name=_author]")?.value;
}

/** Resolves to "signed-in", "signed-out", "other-account" or "offline". Only the page's own author gets the new token. */
export async function resumeSession() {
  const response = await request(prefixed("/me/signed-in"));
  if (response.redirected || !response.ok) {
    return response.redirected ? "signed-out" : "offline";
  }
  const page = response.page();
  if (authorOf(page) !== author) {
    return "other-account";
  }
  const token = page.querySelector("meta[name=csrf]").content;
  document.querySelector("meta[name=csrf]")?.setAttribute("content", token);
  document.querySelectorAll("input[name=_csrf]").forEach((field) => (field.value = token));
  return "signed-in";
}

/** Calls the listener when the user comes back from another tab or window, or the connection does. */
export function onReturn(listener) {
  window.addEventListener("focus", listener);
  window.addEventListener("online", listener);
}
