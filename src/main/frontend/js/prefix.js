/** The path below which Hito is served, or "" at the root. Every script is loaded from <prefix>/assets/. */
const PREFIX = new URL("..", import.meta.url).pathname.slice(0, -1);

/** A path of the application as the browser has to request it. */
export function prefixed(path) {
  return PREFIX + path;
}
