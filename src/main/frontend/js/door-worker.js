// Opens the list at the door of an encounter where there is no network, as it was last.
const CACHE = "hito-door";
// This script is served from <prefix>/encounters/.
const ASSETS = new URL("../assets/", self.location).pathname;
const DOOR = /\/encounters\/[^/]+\/door$/;

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
self.addEventListener("fetch", (event) => {
  const { pathname, origin } = new URL(event.request.url);
  if (event.request.method === "GET" && origin === self.location.origin && (DOOR.test(pathname) || pathname.startsWith(ASSETS))) {
    event.respondWith(answer(event.request, pathname));
  }
});

async function answer(request, pathname) {
  const cache = await caches.open(CACHE);
  try {
    const fresh = await fetch(request);
    if (fresh.ok) {
      await cache.put(pathname, fresh.clone());
    } else if (DOOR.test(pathname)) {
      // whoever signed out, or may not see it any more, finds nothing later either
      await cache.delete(pathname);
    }
    return fresh;
  } catch (away) {
    const kept = await cache.match(pathname, { ignoreVary: true });
    if (kept) {
      return kept;
    }
    throw away;
  }
}
