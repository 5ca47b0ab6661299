import { translate } from "./page.js";
import { isProtected } from "./panel.js";

export const REMINDER = "${remindDelegate}";

/** The elements that Hito runs, with the attributes that they need. */
const ELEMENTS = {
  "user-task": { type: "bpmn:UserTask", icon: "user-task", append: true, attributes: { candidateGroups: "director", formRefBinding: "deployment" } },
  "decision-task": { type: "bpmn:BusinessRuleTask", icon: "business-rule-task", attributes: { mapDecisionResult: "singleEntry", decisionRefBinding: "deployment" } },
  "reminder": { type: "bpmn:ServiceTask", icon: "send-task", append: true, attributes: { delegateExpression: REMINDER } },
  "external-task": { type: "bpmn:ServiceTask", icon: "service-task", append: true, attributes: { type: "external" } },
  "exclusive-gateway": { type: "bpmn:ExclusiveGateway", icon: "gateway-xor", append: true },
  "parallel-gateway": { type: "bpmn:ParallelGateway", icon: "gateway-parallel" },
  "inclusive-gateway": { type: "bpmn:InclusiveGateway", icon: "gateway-or" },
  "timer": { type: "bpmn:IntermediateCatchEvent", icon: "intermediate-event-catch-timer", eventDefinitionType: "bpmn:TimerEventDefinition" },
  "end-event": { type: "bpmn:EndEvent", icon: "end-event-none", append: true },
};
const PALETTE_TOOLS = ["hand-tool", "lasso-tool", "space-tool", "global-connect-tool", "tool-separator"];
const CONTEXT_TOOLS = ["connect", "delete", "append.text-annotation", "lane-insert-above", "lane-insert-below"];
const AFTER_DEFAULTS = 500;
const BEFORE_DEFAULTS = 2000;

/** Limits the palette and the context pad, and prevents deleting the elements that Hito needs. */
export function limitTools(modeler) {
  const shape = ({ type, attributes, eventDefinitionType }) =>
    modeler.get("elementFactory").createShape({ type, eventDefinitionType, businessObject: modeler.get("bpmnFactory").create(type, attributes) });
  const drag = (kind) => (event) => modeler.get("create").start(event, shape(kind));
  const append = (kind) => (event, source) => modeler.get("autoPlace").append(source, shape(kind));

  modeler.get("palette").registerProvider(AFTER_DEFAULTS, {
    getPaletteEntries: () => (defaults) => ({
      ...pick(defaults, PALETTE_TOOLS),
      ...entries(() => true, (kind) => ({ click: drag(kind), dragstart: drag(kind) })),
    }),
  });
  modeler.get("contextPad").registerProvider(AFTER_DEFAULTS, {
    getContextPadEntries: () => (defaults) => ({
      ...entries((kind) => kind.append && "append.append-task" in defaults, (kind) => ({ click: append(kind) })),
      ...pick(defaults, CONTEXT_TOOLS),
    }),
    getMultiElementContextPadEntries: () => (defaults) => pick(defaults, CONTEXT_TOOLS),
  });
  modeler.on("commandStack.shape.replace.canExecute", BEFORE_DEFAULTS, () => false);
  modeler.on("commandStack.elements.delete.canExecute", BEFORE_DEFAULTS, ({ context }) => context.elements.filter(isRemovable));
}

function isRemovable(element) {
  return !isProtected(element) && [...(element.children ?? []), ...(element.attachers ?? [])].every(isRemovable);
}

function entries(offered, action) {
  return Object.fromEntries(Object.entries(ELEMENTS)
    .filter(([, kind]) => offered(kind))
    .map(([name, kind]) => [name, { group: "model", className: `bpmn-icon-${kind.icon}`, title: translate(name), action: action(kind) }]));
}

function pick(object, keys) {
  return Object.fromEntries(Object.entries(object).filter(([key]) => keys.includes(key)));
}
