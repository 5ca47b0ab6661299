package org.hito.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.springframework.web.util.HtmlUtils;

/**
 * Draws a type of request whose start form asks for a {@code purpose} and an {@code amount}. It sets only what Hito cannot default, as
 * a first drawing in Camunda Modeler would.
 *
 * <pre>{@code
 * new RequestModelBuilder("buy").review("Legal", "director").end("Yes").end("No")
 *         .flows("Start > Legal", "Legal? > Yes : legal == 'APPROVE'", "Legal? > No");
 * }</pre>
 */
public final class RequestModelBuilder {

    public static final String AMOUNT = "{'type':'number','key':'amount','label':'Valor','decimalDigits':0}";
    private static final String REQUIRED_AMOUNT = AMOUNT.replace("}", ",'validate':{'required':true}}");
    private static final String PURPOSE =
            "{'type':'textfield','key':'purpose','label':'Propósito','validate':{'required':true}}";

    private final String id;
    private final StringBuilder elements = new StringBuilder();
    private final Map<String, String> forms = new TreeMap<>();
    private int flowCount;

    public RequestModelBuilder(String id) {
        this.id = id;
        form("Start", PURPOSE, REQUIRED_AMOUNT);
        add("<startEvent id='Start' camunda:initiator='starter' camunda:formRef='%s'/>", formOf("Start"));
    }

    /** The start form also has this field. */
    public RequestModelBuilder asking(String field) {
        form("Start", PURPOSE, REQUIRED_AMOUNT, field);
        return this;
    }

    public String formOf(String step) {
        return id + "-" + step.toLowerCase(Locale.ROOT);
    }

    /**
     * A task whose decision has the task's id in lower case as its key, and a gateway after it. Flows name that gateway by the task's id
     * and a question mark.
     */
    public RequestModelBuilder review(String step, String who, String... moreFields) {
        String decision = ("{'type':'radio','key':'%s','label':'Decisión','validate':{'required':true},'values':["
                        + "{'value':'APPROVE','label':'Aprobar'},{'value':'BACK','label':'Devolver'},{'value':'DENY','label':'Negar'}]},"
                        + "{'type':'textarea','key':'comment','label':'Comentario'}")
                .formatted(step.toLowerCase(Locale.ROOT));
        task(step, who, moreFields.length == 0 ? decision : decision + "," + String.join(",", moreFields));
        return gateway(step + "Decided").flows(step + " > " + step + "?");
    }

    public RequestModelBuilder task(String step, String who, String... fields) {
        form(step, fields);
        return userTask(step, formOf(step), "camunda:candidateGroups='" + who + "'");
    }

    /** The requester fills in the start form again. */
    public RequestModelBuilder correction(String step) {
        return userTask(step, formOf("Start"), "camunda:assignee='${starter}'");
    }

    /** Each member of the task's group does it. */
    public RequestModelBuilder forEachMember(String step) {
        elements.insert(endOf(step), "<multiInstanceLoopCharacteristics/>");
        return this;
    }

    private int endOf(String step) {
        return elements.indexOf("</userTask>", elements.indexOf("<userTask id='" + step + "'"));
    }

    public RequestModelBuilder property(String step, String name, String value) {
        elements.insert(
                endOf(step),
                "<extensionElements><camunda:properties><camunda:property name='%s' value='%s'/></camunda:properties></extensionElements>"
                        .formatted(name, value));
        return this;
    }

    /** A timer that interrupts the step after five days. */
    public RequestModelBuilder timeout(String event, String step) {
        return add(
                "<boundaryEvent id='%s' attachedToRef='%s'><timerEventDefinition><timeDuration>P5D</timeDuration></timerEventDefinition></boundaryEvent>",
                event, step);
    }

    public RequestModelBuilder gateway(String gateway) {
        return add("<exclusiveGateway id='%1$s' name='%1$s'/>", gateway);
    }

    public RequestModelBuilder parallel(String gateway) {
        return add("<parallelGateway id='%s'/>", gateway);
    }

    /** The council's vote, and a gateway after it. */
    public RequestModelBuilder vote(String call) {
        add("<callActivity id='%s' name='¿Se aprueba?' calledElement='request-vote'/>", call);
        return gateway(call + "Decided").flows(call + " > " + call + "?");
    }

    /** The outcome is the id without its digits, so that two ends can share it. */
    public RequestModelBuilder end(String end) {
        return add("<endEvent id='%s' name='%s'/>", end, end.replaceAll("\\d", ""));
    }

    public RequestModelBuilder terminate(String end) {
        return add("<endEvent id='%1$s' name='%1$s'><terminateEventDefinition/></endEvent>", end);
    }

    /** @param flows such as {@code Limit > Legal : amount > 5} */
    public RequestModelBuilder flows(String... flows) {
        for (String flow : flows) {
            String[] parts = flow.split(" : ", 2);
            String[] ends = parts[0].replace("?", "Decided").split(" > ");
            String condition = parts.length == 1
                    ? ""
                    : "<conditionExpression>${" + HtmlUtils.htmlEscape(parts[1]) + "}</conditionExpression>";
            add(
                    "<sequenceFlow id='Flow%d' sourceRef='%s' targetRef='%s'>%s</sequenceFlow>",
                    ++flowCount, ends[0], ends[1], condition);
        }
        return this;
    }

    public String file() {
        return "bpmn/requests/" + id + ".bpmn";
    }

    /** The files of the release, by name. */
    public SortedMap<String, String> texts() {
        SortedMap<String, String> files = new TreeMap<>(forms);
        files.put(file(), """
                <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:camunda='http://camunda.org/schema/1.0/bpmn'
                    targetNamespace='hito'><process id='%1$s' name='%1$s' isExecutable='true'>%2$s</process></definitions>
                """.formatted(id, elements));
        return files;
    }

    public SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> files = new TreeMap<>();
        texts().forEach((name, text) -> files.put(name, text.getBytes(UTF_8)));
        return files;
    }

    private RequestModelBuilder userTask(String step, String form, String assignment) {
        return add(
                "<userTask id='%1$s' name='%1$s' camunda:formRef='%2$s' %3$s camunda:asyncBefore='true' camunda:priority='80'>"
                        + "<documentation>Haga el paso.</documentation></userTask>",
                step, form, assignment);
    }

    private void form(String step, String... fields) {
        forms.put(
                "forms/requests/" + formOf(step) + ".form",
                ("{'id':'%s','title':'%s','type':'default','executionPlatform':'Camunda Platform',"
                                + "'executionPlatformVersion':'7.24.0','components':[%s]}")
                        .formatted(formOf(step), step, String.join(",", fields))
                        .replace('\'', '"'));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private RequestModelBuilder add(String xml, Object... values) {
        elements.append(xml.formatted(values));
        return this;
    }
}
