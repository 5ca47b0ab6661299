/** What draws the diagrams is larger than all the rest of a page: it comes when one of them is nearly in sight. */
const near = new IntersectionObserver(
  (places) => places.filter((place) => place.isIntersecting).forEach(({ target }) => {
    near.unobserve(target);
    import(target.dataset.viewer);
  }),
  { rootMargin: "200px" },
);

document.addEventListener("htmx:after:process", watch);
watch();

function watch() {
  document.querySelectorAll("[data-diagram]").forEach((place) => near.observe(place));
}
