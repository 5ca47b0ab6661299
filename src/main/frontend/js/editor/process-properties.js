import { is, isAny } from "bpmn-js/lib/util/ModelUtil";
import { settings } from "./page.js";
import { englishOf, isProtected } from "./panel.js";
import { REMINDER } from "./process-tools.js";

const DAYS = /^(?:R(\d+)\/)?P(\d+)D$/;

const isUserTask = (element) => is(element, "bpmn:UserTask");
const isAssignable = (element) => isUserTask(element) && settings.extensible;
const isDecision = (element) => is(element, "bpmn:BusinessRuleTask") && !element.businessObject.delegateExpression;
const isExternal = (element) => element.businessObject.type === "external";
const mappingOf = (task) => task.businessObject.extensionElements?.values?.find((value) => is(value, "camunda:InputOutput"));
const isBranch = (element) => is(element, "bpmn:SequenceFlow") && isAny(element.source, ["bpmn:ExclusiveGateway", "bpmn:InclusiveGateway", "bpmn:Activity"]);
const isDefault = (flow) => flow.source.businessObject.default === flow.businessObject;
const timerOf = (element) => element.businessObject.eventDefinitions?.find((event) => is(event, "bpmn:TimerEventDefinition") && !event.timeDate);

/** The properties of BPMN elements, by the names of the panel's inputs. */
export function processProperties(modeler) {
  const modeling = modeler.get("modeling");
  const factory = modeler.get("bpmnFactory");
  const expression = (body) => (body ? factory.create("bpmn:FormalExpression", { body }) : undefined);
  const attribute = (key, applies) => ({
    applies,
    get: (element) => element.businessObject.get(key),
    set: (element, value) => modeling.updateProperties(element, { [key]: value || undefined }),
  });
  const setTimer = (element, { days, times }) => modeling.updateModdleProperties(element, timerOf(element), {
    timeDuration: expression(days && !times && `P${days}D`),
    timeCycle: expression(days && times && `R${times}/P${days}D`),
  });
  // One parameter per line: "name = text", or a name alone for the variable of that name.
  const mapping = (key, type) => ({
    applies: isExternal,
    get: (task) => mappingOf(task)?.[key]?.map(({ name, value = "" }) => (value === `\${${name}}` ? name : `${name} = ${value}`)).join("\n"),
    set(task, text) {
      const parameters = [...text.matchAll(/^ *([^=\s][^=\n]*?) *(?:= *(.*))?$/gm)]
        .map(([, name, value]) => factory.create(type, { name, value: value ?? `\${${name}}` }));
      if (!mappingOf(task)) {
        const values = [...(task.businessObject.extensionElements?.values ?? []), factory.create("camunda:InputOutput")];
        modeling.updateProperties(task, { extensionElements: factory.create("bpmn:ExtensionElements", { values }) });
      }
      modeling.updateModdleProperties(task, mappingOf(task), { [key]: parameters });
    },
  });

  const name = {
    ...attribute("name", (element) => isAny(element, ["bpmn:FlowElement", "bpmn:Lane", "bpmn:Participant"])),
    set: (element, text) => modeling.updateLabel(element, text),
  };
  const help = {
    applies: (element) => isUserTask(element) || element.businessObject.delegateExpression === REMINDER,
    get: (element) => element.businessObject.documentation?.[0]?.text,
    set: (element, text) => modeling.updateProperties(element, { documentation: text ? [factory.create("bpmn:Documentation", { text })] : [] }),
  };
  const condition = {
    applies: (element) => isBranch(element) && !isDefault(element),
    get: (flow) => flow.businessObject.conditionExpression?.body?.trim().replace(/^\$\{(.*)}$/s, "$1"),
    set: (flow, text) => modeling.updateProperties(flow, { conditionExpression: expression(text && (text.startsWith("${") ? text : `\${${text}}`)) }),
  };
  return {
    name,
    nameEnglish: englishOf(name, (element) => `${settings.textPrefix}.${element.id}`),
    help,
    helpEnglish: englishOf(help, (element) => `${settings.textPrefix}.${element.id}.documentation`),
    who: {
      applies: isAssignable,
      get: ({ businessObject: task }) => (task.assignee ? `@${task.assignee}` : task.candidateGroups),
      set: (task, who) => modeling.updateProperties(task, who.startsWith("@")
        ? { assignee: who.slice(1), candidateGroups: undefined }
        : { assignee: undefined, candidateGroups: who || undefined }),
    },
    form: { ...attribute("formRef", isUserTask), locked: isProtected },
    dueDays: {
      applies: isAssignable,
      get: (task) => DAYS.exec(task.businessObject.dueDate)?.[2],
      set: (task, days) => modeling.updateProperties(task, { dueDate: days ? `P${Number(days)}D` : undefined }),
    },
    condition,
    expression: condition,
    otherwise: {
      applies: isBranch,
      get: isDefault,
      set(flow, checked) {
        condition.set(flow, "");
        modeling.updateProperties(flow.source, { default: checked ? flow.businessObject : undefined });
      },
    },
    waitDays: {
      applies: timerOf,
      locked: isProtected,
      get: (event) => schedule(event).days,
      set: (event, days) => setTimer(event, { ...schedule(event), days }),
    },
    times: {
      applies: (element) => timerOf(element) && element.businessObject.cancelActivity === false && schedule(element).days,
      locked: isProtected,
      get: (event) => schedule(event).times,
      set: (event, times) => setTimer(event, { ...schedule(event), times }),
    },
    interrupts: {
      ...attribute("cancelActivity", (element) => is(element, "bpmn:BoundaryEvent") && timerOf(element)),
      locked: isProtected,
      set: (event, cancelActivity) => modeling.updateProperties(event, { cancelActivity }),
    },
    table: { ...attribute("decisionRef", isDecision), locked: isProtected },
    result: { ...attribute("resultVariable", isDecision), locked: isProtected },
    topic: attribute("topic", isExternal),
    inputs: mapping("inputParameters", "camunda:InputParameter"),
    outputs: mapping("outputParameters", "camunda:OutputParameter"),
  };
}

function schedule(event) {
  const timer = timerOf(event);
  const [, times, days] = DAYS.exec((timer.timeCycle ?? timer.timeDuration)?.body) ?? [];
  return { times, days };
}
