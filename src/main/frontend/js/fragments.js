// Adapts htmx, which loads parts of a page. Its fixed settings are in layout.html.
import htmx from "htmx.org";
import { csrf } from "./csrf.js";

// Only boosted links add to the history. On other pages, htmx would answer "Back" from an anchor with a reload, and lose what was typed.
htmx.config.history = document.querySelector("[hx-boost\\:inherited]") ? "reload" : false;

// What the user unfolded in a part that polls stays unfolded.
htmx.config.morphIgnore.push("open");

document.addEventListener("htmx:config:request", ({ detail }) => Object.assign(detail.ctx.request.headers, csrf()));

// An error page changes neither the part nor the address, so a part that polls tries again.
document.addEventListener("htmx:before:swap", (event) => event.detail.ctx.response.status >= 400 && event.preventDefault());
