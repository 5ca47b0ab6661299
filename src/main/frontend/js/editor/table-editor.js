import TableEditor from "dmn-js-decision-table/lib/Editor";
import dragAndDrop from "dmn-js-decision-table/lib/features/drag-and-drop";
import expressionLanguage from "dmn-js-decision-table/lib/features/expression-language";
import EditingManager from "dmn-js-shared/lib/base/EditingManager";
import { StyleModule } from "style-mod";
import { canvas as container, markChanged, start, translate } from "./page.js";

/**
 * The cell editor (CodeMirror) adds a style element to the head, which the content security policy blocks.
 * Given a root without a head, it uses a constructed style sheet instead.
 */
const mount = StyleModule.mount;
const styleRoot = {
  ownerDocument: document,
  get adoptedStyleSheets() {
    return document.adoptedStyleSheets;
  },
  set adoptedStyleSheets(sheets) {
    document.adoptedStyleSheets = sheets;
  },
};
StyleModule.mount = (root, modules) => mount(styleRoot, modules);

/** Hito runs only FEEL. Dragging needs inline styles, so rules are moved with cut and paste. */
class LimitedTableEditor extends TableEditor {
  getModules() {
    return super.getModules().filter((module) => ![dragAndDrop, expressionLanguage].includes(module));
  }
}

/** dmn-js with only its decision table view. */
class TableModeler extends EditingManager {
  _getViewProviders() {
    return [{ id: "decisionTable", constructor: LimitedTableEditor, opens: (element) => element.decisionLogic?.$type === "dmn:DecisionTable" }];
  }
}

const immediateInput = { debounceInput: ["value", (listener) => listener] };
const modeler = new TableModeler({ container, decisionTable: { additionalModules: [{ translate: ["value", translate] }, immediateInput] } });

start({
  async open(xml) {
    await modeler.importXML(xml);
    modeler.getActiveViewer().on("commandStack.changed", markChanged);
    container.querySelector("th.index-column").textContent = translate("Rule");
  },
  content: async () => (await modeler.saveXML({ format: true })).xml,
  commandStack: () => modeler.getActiveViewer().get("commandStack"),
});
