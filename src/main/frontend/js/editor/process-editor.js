import Modeler from "bpmn-js/lib/Modeler";
import camunda from "camunda-bpmn-moddle/resources/camunda.json";
import { loadFont, textRenderer } from "../diagram-font.js";
import { canvas as container, markChanged, page, start, translate } from "./page.js";
import { bindPanel } from "./panel.js";
import { processProperties } from "./process-properties.js";
import { limitTools } from "./process-tools.js";

const PALETTE_WIDTH = 130;
const READABLE_SCALE = 0.95;

const modeler = new Modeler({
  container,
  textRenderer: textRenderer(container),
  moddleExtensions: { camunda },
  additionalModules: [{ translate: ["value", translate] }],
});
const canvas = modeler.get("canvas");
const registry = modeler.get("elementRegistry");
const chooser = page.querySelector("#editor-element");
const showProperties = bindPanel(processProperties(modeler));

limitTools(modeler);
modeler.on("commandStack.changed", ({ trigger }) => trigger !== "clear" && markChanged());
modeler.on(["selection.changed", "commandStack.changed", "import.done"], showSelection);
chooser.addEventListener("change", () => select(chooser.value));
for (const button of page.querySelectorAll("[data-zoom]")) {
  const step = Number(button.dataset.zoom);
  button.addEventListener("click", () => (step ? modeler.get("zoomScroll").stepZoom(step) : fit(0.1)));
}

start({
  async open(xml) {
    await loadFont(container);
    await modeler.importXML(xml);
    fit(READABLE_SCALE);
    showStart();
  },
  content: async () => (await modeler.saveXML({ format: true })).xml,
  commandStack: () => modeler.get("commandStack"),
  showProblems: (ids) => elements().forEach((element) => canvas[ids.includes(element.id) ? "addMarker" : "removeMarker"](element, "is-problem")),
  select,
});

function elements() {
  return registry.filter((element) => element.parent && !element.labelTarget);
}

function select(id) {
  const element = registry.get(id);
  if (element?.parent) {
    canvas.scrollToElement(element, PALETTE_WIDTH);
    modeler.get("selection").select(element);
  }
}

/** The list of elements lets keyboard users reach every property. */
function showSelection() {
  const selection = modeler.get("selection").get().filter((element) => element.parent);
  const selected = selection.length === 1 ? (selection[0].labelTarget ?? selection[0]) : undefined;
  chooser.replaceChildren(new Option(), ...elements().map((element) => new Option(describe(element), element.id)));
  chooser.value = selected?.id ?? "";
  showProperties(selected);
}

function describe(element) {
  return element.waypoints ? `${describe(element.source)} → ${describe(element.target)}` : element.businessObject.name || translate("unnamed");
}

/** A chamber's own diagram may start anywhere. */
function showStart() {
  const event = elements().find((element) => element.type === "bpmn:StartEvent" && element.parent.type !== "bpmn:SubProcess");
  if (event) {
    canvas.scrollToElement(event, { left: PALETTE_WIDTH, top: 40, right: 40, bottom: 80 });
  }
}

function fit(minimumScale) {
  const { inner, outer } = canvas.viewbox(false);
  const scale = Math.max(minimumScale, 0.95 * Math.min(1, (outer.width - PALETTE_WIDTH) / inner.width, outer.height / inner.height));
  canvas.viewbox({ x: inner.x - PALETTE_WIDTH / scale, y: inner.y - 20, width: outer.width / scale, height: outer.height / scale });
}
