import { getBBox } from "diagram-js/lib/util/Elements";

/** Writes notes beside steps of a diagram, each where it covers the least: names and steps first, then lines. */
export function write(viewer, place) {
  const registry = viewer.get("elementRegistry");
  const notes = [...place.querySelectorAll("[data-note]")].filter((note) => registry.get(note.dataset.note)?.parent);
  if (!notes.length) {
    return () => {};
  }
  const overlays = viewer.get("overlays");
  const taken = drawn(viewer);
  const lines = lineBoxes(viewer);
  let written;
  // what is zoomed far out keeps notes readable: they take more of the picture
  const smallest = 0.75;
  return () => {
    const { scale } = viewer.get("canvas").viewbox();
    const larger = Math.max(1, smallest / scale);
    if (larger === written) {
      return;
    }
    written = larger;
    overlays.remove({ type: "note" });
    const add = (note, position) => overlays.add(note.dataset.note, "note", { position, scale: { min: smallest }, html: note });
    const first = notes.map((note) => add(note, { top: 0, left: 0 }));
    const sizes = notes.map((note) => ({ width: note.offsetWidth * larger, height: note.offsetHeight * larger }));
    first.forEach((id) => overlays.remove(id));
    const others = [];
    notes.forEach((note, at) => {
      const element = registry.get(note.dataset.note);
      const step = getBBox(element);
      const around = element.waypoints && element.label ? flowSpots(element.label, sizes[at]) : spots(step, sizes[at]);
      // A date beside a step's corner could be read as its neighbour's, so it stays above or below.
      const best = (note.matches(".is-history") ? around.slice(0, 4) : around)
        .map((spot) => ({ ...spot, covers: covered(spot.box, [...taken, ...others]) + lines.filter((line) => touches(spot.box, line)).length }))
        .reduce((one, other) => (other.covers < one.covers ? other : one));
      others.push(best.box);
      note.dataset.grows = best.grows;
      add(note, { top: best.y - step.y, left: best.x - step.x });
    });
  };
}

/** Around a step, the place where notes are looked for first to begin with; "grows" is where a note goes from its corner. */
function spots(step, { width, height }) {
  const gap = 3;
  const right = step.x + step.width;
  const bottom = step.y + step.height;
  const spot = (x, y, grows) => {
    const [left, up] = [grows.includes("left"), grows.includes("up")];
    return { x, y, grows, box: { x: left ? x - width : x, y: up ? y - height : y, width, height } };
  };
  return [
    spot(step.x, step.y - gap, "up"),
    spot(right, step.y - gap, "up left"),
    spot(step.x, bottom + gap, "down"),
    spot(right, bottom + gap, "down left"),
    spot(right + gap, step.y - gap, "up"),
    spot(step.x - gap, step.y - gap, "up left"),
    spot(right + gap, bottom + gap, "down"),
    spot(step.x - gap, bottom + gap, "down left"),
  ];
}

/** The corners of a long flow are far from its line, so its note goes beside its label, or else one line further away. */
function flowSpots({ x, y, width, height }, size) {
  const further = { x, y: y - size.height, width, height: height + 2 * size.height };
  return [...spots({ x, y, width, height }, size), ...spots(further, size)];
}

/** What is on the picture as it was drawn: a name may be longer than the model says. */
function drawn(viewer) {
  const registry = viewer.get("elementRegistry");
  return onPicture(viewer, (it) => !it.waypoints && !["bpmn:Participant", "bpmn:Lane"].includes(it.type)).map((it) => {
    const { x, y, width, height } = registry.getGraphics(it).querySelector(".djs-visual").getBBox();
    return { x: it.x + x, y: it.y + y, width, height, holds: it.children?.length > 0 };
  });
}

function lineBoxes(viewer) {
  return onPicture(viewer, (it) => it.waypoints).flatMap((it) =>
    it.waypoints.slice(1).map((to, at) => {
      const from = it.waypoints[at];
      return { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y), width: Math.abs(from.x - to.x), height: Math.abs(from.y - to.y) };
    }));
}

function onPicture(viewer, wanted) {
  const canvas = viewer.get("canvas");
  const root = canvas.getRootElement();
  return viewer.get("elementRegistry").filter((it) => it !== root && canvas.findRoot(it) === root && wanted(it));
}

/** The area of the boxes that it covers. A subprocess has room inside. */
function covered(box, boxes) {
  return boxes.filter((it) => touches(box, it) && !(it.holds && inside(box, it))).reduce((sum, it) => sum + overlap(box, it), 0);
}

function overlap(one, other) {
  const width = Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x);
  const height = Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y);
  return width * height;
}

function touches(one, other) {
  return one.x < other.x + other.width && other.x < one.x + one.width && one.y < other.y + other.height && other.y < one.y + one.height;
}

function inside(box, whole) {
  return box.x >= whole.x && box.y >= whole.y && box.x + box.width <= whole.x + whole.width && box.y + box.height <= whole.y + whole.height;
}
