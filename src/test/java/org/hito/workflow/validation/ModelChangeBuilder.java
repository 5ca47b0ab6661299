package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.ConditionExpression;
import org.camunda.bpm.model.bpmn.instance.Documentation;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Gateway;
import org.camunda.bpm.model.bpmn.instance.IntermediateCatchEvent;
import org.camunda.bpm.model.bpmn.instance.IntermediateThrowEvent;
import org.camunda.bpm.model.bpmn.instance.LinkEventDefinition;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.TimeDuration;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;

/** Changes a shipped model as an analyst would in Camunda Modeler, without the layout. */
final class ModelChangeBuilder {

    private static final String FORM = """
            {"id":"%1$s","type":"default","components":[
              {"type":"checkbox","key":"%1$sTicked","label":"Aplica"},
              {"type":"number","key":"%1$sAmount","label":"Monto"},
              {"type":"radio","key":"%1$sRisk","label":"Riesgo","validate":{"required":true},
               "values":[{"value":"LOW","label":"Bajo"},{"value":"HIGH","label":"Alto"}]}]}
            """;

    private final String file;
    private final BpmnModelInstance model;
    private final Process process;
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private int ids;

    /** @param path such as {@code creation/phase-strategy} */
    ModelChangeBuilder(String path) {
        this(path, 0);
    }

    /** @param firstId keeps the ids of added elements apart from those of another release */
    ModelChangeBuilder(String path, int firstId) {
        this(path, new String(ShippedModels.files().get("bpmn/" + path + ".bpmn"), UTF_8));
        ids = firstId;
    }

    /** A process of the chamber's own that leads from "Start" to "End". */
    static ModelChangeBuilder blank(String path) {
        return new ModelChangeBuilder(
                path,
                Bpmn.convertToString(Bpmn.createExecutableProcess(ModelFiles.id(path))
                        .name("Proceso propio")
                        .startEvent("Start")
                        .endEvent("End")
                        .name("Fin")
                        .done()));
    }

    private ModelChangeBuilder(String path, String original) {
        file = "bpmn/" + path + ".bpmn";
        String xml = original.replaceAll("(?s)<(bpmndi:BPMNDiagram|bpmn:laneSet)\\b.*?</\\1>", "");
        model = Bpmn.readModelFromStream(new ByteArrayInputStream(xml.getBytes(UTF_8)));
        process = model.getModelElementsByType(Process.class).iterator().next();
    }

    Process process() {
        return process;
    }

    <T extends FlowNode> T node(String id) {
        return model.getModelElementById(id);
    }

    SequenceFlow after(String id) {
        return node(id).getOutgoing().iterator().next();
    }

    SequenceFlow flow(String source, String target) {
        return node(source).getOutgoing().stream()
                .filter(it -> it.getTarget().getId().equals(target))
                .findFirst()
                .orElseThrow();
    }

    <T extends FlowNode> T add(Class<T> type) {
        T node = model.newInstance(type, type.getSimpleName() + "_Own" + ++ids);
        node.setName("Paso " + ids);
        process.addChildElement(node);
        return node;
    }

    /** A step with its own form. For the form "ask", the answers are askTicked, askAmount and askRisk. */
    UserTask step(String form) {
        UserTask task = documented(add(UserTask.class));
        form(task, form);
        task.setCamundaCandidateGroups("director");
        return task;
    }

    /** An embedded subprocess with one step for each form, in a row. */
    SubProcess subprocess(List<String> forms) {
        SubProcess scope = add(SubProcess.class);
        FlowNode last = moveInto(scope, add(StartEvent.class));
        List<FlowNode> following =
                new ArrayList<>(forms.stream().map(this::step).toList());
        following.add(add(EndEvent.class));
        for (FlowNode next : following) {
            connect(last, moveInto(scope, next));
            last = next;
        }
        return scope;
    }

    private FlowNode moveInto(SubProcess scope, FlowNode node) {
        process.removeChildElement(node);
        scope.addChildElement(node);
        return node;
    }

    CallActivity call(String called) {
        CallActivity call = add(CallActivity.class);
        call.setCalledElement(called);
        return call;
    }

    void form(FlowNode node, String form) {
        node.setAttributeValueNs(BpmnModelConstants.CAMUNDA_NS, "formRef", form);
        node.setAttributeValueNs(BpmnModelConstants.CAMUNDA_NS, "formRefBinding", "deployment");
        files.put(
                "forms/" + file.split("/", -1)[1] + "/" + form + ".form",
                FORM.formatted(form).getBytes(UTF_8));
    }

    /** A step that each member of its groups does. */
    UserTask memberStep(String form) {
        UserTask task = step(form);
        task.setLoopCharacteristics(model.newInstance(MultiInstanceLoopCharacteristics.class));
        return task;
    }

    /** Replaces the flow by two link events. */
    void link(SequenceFlow flow, String thrown, String caught) {
        IntermediateThrowEvent from = add(IntermediateThrowEvent.class);
        IntermediateCatchEvent to = add(IntermediateCatchEvent.class);
        from.getEventDefinitions().add(link(thrown));
        to.getEventDefinitions().add(link(caught));
        connect(to, flow.getTarget());
        redirect(flow, from);
    }

    private LinkEventDefinition link(String name) {
        LinkEventDefinition definition = model.newInstance(LinkEventDefinition.class);
        definition.setName(name);
        return definition;
    }

    /** Inserts a step that is asked only if the condition holds. */
    void askIf(SequenceFlow flow, String condition, String form) {
        ExclusiveGateway gateway = add(ExclusiveGateway.class);
        SequenceFlow past = insert(flow, gateway);
        otherwise(past);
        SequenceFlow taken = connect(gateway, past.getTarget());
        when(taken, condition);
        insert(taken, step(form));
    }

    /** Puts another changed process into the same release. */
    void include(ModelChangeBuilder other) {
        files.putAll(other.files());
    }

    Map<String, String> texts() {
        return files().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> new String(it.getValue(), UTF_8)));
    }

    ServiceTask service(String delegate) {
        ServiceTask task = documented(add(ServiceTask.class));
        task.setCamundaDelegateExpression(delegate);
        return task;
    }

    BoundaryEvent timerOn(Activity host, boolean interrupting) {
        BoundaryEvent event = timer(BoundaryEvent.class);
        event.setAttachedTo(host);
        event.setCancelActivity(interrupting);
        return event;
    }

    <T extends CatchEvent> T timer(Class<T> type) {
        TimeDuration duration = model.newInstance(TimeDuration.class);
        duration.setTextContent("P400D");
        TimerEventDefinition definition = model.newInstance(TimerEventDefinition.class);
        definition.setTimeDuration(duration);
        T event = add(type);
        event.getEventDefinitions().add(definition);
        return event;
    }

    SequenceFlow connect(FlowNode source, FlowNode target) {
        SequenceFlow flow = model.newInstance(SequenceFlow.class, "Flow_Own" + ++ids);
        source.getParentElement().addChildElement(flow);
        flow.setSource(source);
        flow.setTarget(target);
        source.getOutgoing().add(flow);
        target.getIncoming().add(flow);
        return flow;
    }

    void when(SequenceFlow flow, String condition) {
        ConditionExpression expression = model.newInstance(ConditionExpression.class);
        expression.setTextContent("${" + condition + "}");
        flow.setConditionExpression(expression);
    }

    void otherwise(SequenceFlow flow) {
        flow.getSource().setAttributeValue("default", flow.getId());
    }

    void redirect(SequenceFlow flow, FlowNode target) {
        flow.getTarget().getIncoming().remove(flow);
        flow.getDomElement().setAttribute("targetRef", target.getId());
        target.getIncoming().add(flow);
    }

    /** Returns the flow that leaves the inserted node. */
    SequenceFlow insert(SequenceFlow flow, FlowNode node) {
        FlowNode target = flow.getTarget();
        redirect(flow, node);
        return connect(node, target);
    }

    /** Inserts two branches, each with one step, and returns their first flows. */
    List<SequenceFlow> branch(
            SequenceFlow flow, String prefix, Class<? extends Gateway> splitType, Class<? extends Gateway> joinType) {
        Gateway split = add(splitType);
        Gateway join = add(joinType);
        SequenceFlow first = insert(flow, split);
        insert(insert(first, step(prefix + "left")), join);
        SequenceFlow second = connect(split, join);
        insert(second, step(prefix + "right"));
        return List.of(first, second);
    }

    /** Connects the node's predecessors to its successor. */
    void bypass(FlowNode node) {
        SequenceFlow out = after(node.getId());
        List.copyOf(node.getIncoming()).forEach(it -> redirect(it, out.getTarget()));
        process.removeChildElement(out);
    }

    void remove(FlowNode node) {
        bypass(node);
        process.getChildElementsByType(BoundaryEvent.class).stream()
                .filter(it -> it.getAttachedTo().equals(node))
                .forEach(this::remove);
        process.removeChildElement(node);
    }

    SortedMap<String, byte[]> files() {
        files.put(file, Bpmn.convertToString(model).getBytes(UTF_8));
        return files;
    }

    List<ModelFault> faults() {
        return new RegionModels(ShippedModels.files(), files())
                .faults().stream().filter(ModelFault::blocksUpload).toList();
    }

    private <T extends FlowNode> T documented(T node) {
        Documentation help = model.newInstance(Documentation.class);
        help.setTextContent("Revise el caso.");
        node.getDocumentations().add(help);
        return node;
    }
}
