package org.hito.workflow.logic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.hito.workflow.engine.ShippedModels;

/**
 * A test builder that adds elements to the standard BPMN model of one of an initiative's creation phases, as a chamber
 * would. It also creates their forms and decision tables.
 */
public final class ChangedPhase {

    public static final String CHECKBOX = "{'type':'checkbox','key':'needsPermit','label':'Permiso'}";
    public static final String NOTES = "{'type':'textarea','key':'notes','label':'Notas'}";
    public static final String AMOUNT = "{'type':'number','key':'amount','label':'Monto'}";

    private static final String PLATFORM = "'executionPlatform':'Camunda Platform','executionPlatformVersion':'7.24.0'";

    /** The model API writes these defaults of the schema; Camunda Modeler does not. */
    private static final String DEFAULTS =
            " (\\w+Language|\\w+Quantity|isClosed|processType|parallelMultiple|implementation"
                    + "|isForCompensation|gatewayDirection|textFormat|behavior)=\"[^\"]*\"";

    private final String file;
    private final Map<String, String> files = new TreeMap<>();
    private String xml;
    private String last;

    public ChangedPhase(String process, String after) {
        this.file = "bpmn/creation/" + process + ".bpmn";
        this.xml =
                new String(ShippedModels.files().get(file), UTF_8).replaceAll("<bpmn:(incoming|outgoing)>[^>]*>", "");
        this.last = after;
    }

    /** Phase I, with the step {@code ask} as its second task. */
    public static ChangedPhase asking(String... fields) {
        ChangedPhase phase = new ChangedPhase("phase-mobilisation", "UserTask_FormulateHypothesis");
        return phase.then("UserTask_Ask", phase.task("Ask", fields));
    }

    public ChangedPhase after(String element) {
        last = element;
        return this;
    }

    public ChangedPhase then(String id, String element) {
        return insert(id, id, element);
    }

    /** A gateway of the given type, with the tasks {@code extra0}, {@code extra1}... behind its conditions, and a default flow past them. */
    public ChangedPhase branch(String gateway, String... conditions) {
        StringBuilder added = new StringBuilder(
                "<bpmn:%1$s id='Split' name='¿Cuál?' default='Split_Join'/><bpmn:%1$s id='Join'/>".formatted(gateway)
                        + flow("Split", "Join", ""));
        for (int i = 0; i < conditions.length; i++) {
            added.append(task("Extra" + i, NOTES))
                    .append(flow("Split", "UserTask_Extra" + i, conditions[i]))
                    .append(flow("UserTask_Extra" + i, "Join", ""));
        }
        return insert("Split", "Join", added.toString());
    }

    /** A business rule task that stores the table's result as {@code risk}. */
    public ChangedPhase decide(String table) {
        files.put("bpmn/creation/risk-class.dmn", table);
        return then(
                "Risk",
                "<bpmn:businessRuleTask id='Risk' name='Clasificar' camunda:decisionRef='risk-class'"
                        + " camunda:resultVariable='risk' camunda:mapDecisionResult='singleEntry'/>");
    }

    public ChangedPhase external() {
        return then(
                "Erp",
                "<bpmn:serviceTask id='Erp' name='Crear centro de costo' camunda:type='external' camunda:topic='erp-centre'/>");
    }

    /** The manual's example. Without a budget it leads to {@code extra0}, and after its error to {@code rejected}. */
    public ChangedPhase accounting() {
        String mapping = """
                camunda:topic='erp-cost-centre'><bpmn:extensionElements><camunda:inputOutput>
                  <camunda:inputParameter name='reference'>${initiativeReference}</camunda:inputParameter>
                  <camunda:inputParameter name='amount'>${amount}</camunda:inputParameter>
                  <camunda:outputParameter name='costCentre'>${costCentre}</camunda:outputParameter>
                  <camunda:outputParameter name='funded'>${budgetAvailable}</camunda:outputParameter>
                </camunda:inputOutput></bpmn:extensionElements></bpmn:serviceTask>
                <bpmn:boundaryEvent id='Rejection' attachedToRef='Erp'><bpmn:errorEventDefinition errorRef='NoAmount'/></bpmn:boundaryEvent>
                """;
        String rejected = task("Rejected", NOTES)
                + flow("Rejection", "UserTask_Rejected", "")
                + flow("UserTask_Rejected", "Join", "");
        return external()
                .branch("exclusiveGateway", "not funded")
                .replace("camunda:topic='erp-centre'/>", mapping + rejected)
                .replace("</bpmn:process>", "</bpmn:process><bpmn:error id='NoAmount' errorCode='NO_AMOUNT'/>");
    }

    public ChangedPhase replace(String text, String replacement) {
        assertThat(xml).contains(text);
        xml = xml.replace(text, replacement);
        return this;
    }

    public ChangedPhase form(String id, String... fields) {
        files.put(
                "forms/creation/" + id + ".form",
                "{'id':'%s','title':'Paso','type':'default','schemaVersion':18,%s,'components':[%s]}"
                        .formatted(id, PLATFORM, String.join(",", fields))
                        .replace('\'', '"'));
        return this;
    }

    /** A table with one input, whose rules give "R0", "R1" and so on. */
    public static String table(String input, String type, String... cells) {
        String rule = "<rule id='Rule%1$d'><inputEntry id='In%1$d'><text>%2$s</text></inputEntry>"
                + "<outputEntry id='Out%1$d'><text>\"R%1$d\"</text></outputEntry></rule>";
        return """
                <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' xmlns:camunda='http://camunda.org/schema/1.0/dmn'
                    id='Risks' name='Riesgo' namespace='test'>
                  <decision id='risk-class' name='Riesgo' camunda:historyTimeToLive='P3650D'><decisionTable id='Table'>
                    <input id='Input'><inputExpression id='Expression' typeRef='%s'><text>%s</text></inputExpression></input>
                    <output id='Output' name='risk' typeRef='string'/>%s
                  </decisionTable></decision>
                </definitions>
                """.formatted(
                        type,
                        input,
                        IntStream.range(0, cells.length)
                                .mapToObj(it -> rule.formatted(it, cells[it].replace("<", "&lt;")))
                                .collect(Collectors.joining()));
    }

    public Map<String, String> files() {
        BpmnModelInstance model = Bpmn.readModelFromStream(new ByteArrayInputStream(xml.getBytes(UTF_8)));
        for (SequenceFlow flow : model.getModelElementsByType(SequenceFlow.class)) {
            flow.getSource().getOutgoing().add(flow);
            flow.getTarget().getIncoming().add(flow);
        }
        files.put(file, Bpmn.convertToString(model).replaceAll(DEFAULTS, ""));
        return Map.copyOf(files);
    }

    private ChangedPhase insert(String first, String end, String elements) {
        String anchor = "<bpmn:serviceTask id=\"ServiceTask_EnterPhase\"";
        return replace("sourceRef=\"" + last + "\"", "sourceRef=\"" + end + "\"")
                .replace(anchor, elements + flow(last, first, "") + anchor)
                .after(end);
    }

    private String task(String name, String... fields) {
        String form = name.toLowerCase(Locale.ROOT);
        form(form, fields);
        return """
                <bpmn:userTask id='UserTask_%1$s' name='Paso %1$s' camunda:formRef='%2$s' camunda:formRefBinding='deployment'
                    camunda:candidateGroups='director'><bpmn:documentation>Responda.</bpmn:documentation></bpmn:userTask>
                """.formatted(name, form);
    }

    private static String flow(String from, String to, String condition) {
        String expression =
                "<bpmn:conditionExpression xsi:type='bpmn:tFormalExpression'><![CDATA[${%s}]]></bpmn:conditionExpression>";
        return "<bpmn:sequenceFlow id='%1$s_%2$s' sourceRef='%1$s' targetRef='%2$s'>%3$s</bpmn:sequenceFlow>"
                .formatted(from, to, condition.isEmpty() ? "" : expression.formatted(condition));
    }
}
