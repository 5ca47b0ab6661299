package org.hito.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.workflow.engine.ShippedModels;

/**
 * A test builder that adds user tasks and reminders to one of Hito's standard BPMN models. It returns the resulting
 * files, which a test can activate as a chamber's customised models.
 */
public final class ChangedProcess {

    private final Map<String, String> files = new TreeMap<>();
    private final String file;
    private final String folder;

    /** @param process folder and id, such as {@code creation/phase-strategy} */
    public ChangedProcess(String process) {
        file = "bpmn/" + process + ".bpmn";
        folder = process.substring(0, process.indexOf('/'));
        files.put(file, new String(ShippedModels.files().get(file), UTF_8));
    }

    /** Adds a user task on the first flow that leaves an element. Its form has the same id, and one required field, {@code opinion}. */
    public ChangedProcess step(String after, String id, String attributes) {
        files.put("forms/" + folder + "/" + id + ".form", """
                {"id": "%s", "title": "Concepto jurídico", "type": "default", "schemaVersion": 18,
                 "executionPlatform": "Camunda Platform", "executionPlatformVersion": "7.24.0", "components": [
                  {"id": "Field_1", "type": "textarea", "key": "opinion", "label": "Concepto", "validate": {"required": true}}]}
                """.formatted(id));
        Matcher flow = Pattern.compile("(<bpmn:sequenceFlow id=\"([^\"]+)\"[^>]*sourceRef=\")" + after + "\"")
                .matcher(files.get(file));
        assertThat(flow.find()).as("a flow from " + after).isTrue();
        replace("<bpmn:outgoing>" + flow.group(2) + "<", "<bpmn:outgoing>To_" + id + "<");
        return replace(flow.group(), """
                <bpmn:userTask id="Task_%1$s" name="Revisión jurídica" camunda:formRef="%1$s" camunda:formRefBinding="deployment" %2$s>
                  <bpmn:documentation>Dé su concepto.</bpmn:documentation>
                  <bpmn:incoming>To_%1$s</bpmn:incoming><bpmn:outgoing>%3$s</bpmn:outgoing>
                </bpmn:userTask>
                <bpmn:sequenceFlow id="To_%1$s" sourceRef="%4$s" targetRef="Task_%1$s"/>
                %5$sTask_%1$s"
                """.formatted(id, attributes, flow.group(2), after, flow.group(1)));
    }

    /** Adds a {@link #step} that runs in parallel with those after one element, up to and including another. */
    public ChangedProcess beside(String after, String last, String id, String attributes) {
        parallelGateway(after, "fork", "$1<bpmn:outgoing>Beside</bpmn:outgoing>");
        parallelGateway(last, "join", "<bpmn:incoming>Beside</bpmn:incoming>$1");
        String fork = "<bpmn:parallelGateway id=\"Task_fork\"";
        replace(fork, "<bpmn:sequenceFlow id=\"Beside\" sourceRef=\"Task_fork\" targetRef=\"Task_join\"/>" + fork);
        return step("Task_fork", id, attributes);
    }

    private void parallelGateway(String after, String id, String flows) {
        step(after, id, "");
        files.remove("forms/" + folder + "/" + id + ".form");
        files.put(
                file,
                files.get(file)
                        .replaceFirst(
                                "(?s)<bpmn:userTask id=\"Task_%s\".*?(<bpmn:incoming>.*?)</bpmn:userTask>"
                                        .formatted(id),
                                "<bpmn:parallelGateway id=\"Task_%s\">%s</bpmn:parallelGateway>".formatted(id, flows)));
    }

    /** Adds an embedded subprocess on the first flow that leaves an element, with one {@link #step} for each id. */
    public ChangedProcess subprocess(String after, String... ids) {
        step(after, "inner", "");
        files.remove("forms/" + folder + "/inner.form");
        files.put(
                file,
                files.get(file)
                        .replaceFirst(
                                "(?s)<bpmn:userTask id=\"Task_inner\".*?(<bpmn:incoming>.*?)</bpmn:userTask>", """
<bpmn:subProcess id="Task_inner" name="Consulta">$1
  <bpmn:startEvent id="InnerStart" name="Inicio"><bpmn:outgoing>InnerFlow</bpmn:outgoing></bpmn:startEvent>
  <bpmn:endEvent id="InnerEnd" name="Fin"><bpmn:incoming>InnerFlow</bpmn:incoming></bpmn:endEvent>
  <bpmn:sequenceFlow id="InnerFlow" sourceRef="InnerStart" targetRef="InnerEnd"/>
</bpmn:subProcess>
"""));
        String last = "InnerStart";
        for (String id : ids) {
            step(last, id, "camunda:candidateGroups=\"director\"");
            last = "Task_" + id;
        }
        return this;
    }

    /** Attaches the non-interrupting event {@code Timer} to a task. It leads to the service task {@code Remind}. */
    public ChangedProcess reminder(String task, String when, String delegate, String recipients) {
        String start = "<bpmn:userTask id=\"" + task + "\"";
        return replace(
                start,
                """
                <bpmn:boundaryEvent id="Timer" name="Plazo" cancelActivity="false" attachedToRef="%1$s">
                  <bpmn:outgoing>ToRemind</bpmn:outgoing>
                  <bpmn:timerEventDefinition><bpmn:%2$s>%3$s</bpmn:%2$s></bpmn:timerEventDefinition>
                </bpmn:boundaryEvent>
                <bpmn:serviceTask id="Remind" name="Recordar" camunda:delegateExpression="${%4$s}">
                  <bpmn:documentation>Falta su respuesta.</bpmn:documentation>
                  %5$s
                  <bpmn:incoming>ToRemind</bpmn:incoming><bpmn:outgoing>ToReminded</bpmn:outgoing>
                </bpmn:serviceTask>
                <bpmn:endEvent id="Reminded" name="Recordado"><bpmn:incoming>ToReminded</bpmn:incoming></bpmn:endEvent>
                <bpmn:sequenceFlow id="ToRemind" sourceRef="Timer" targetRef="Remind"/>
                <bpmn:sequenceFlow id="ToReminded" sourceRef="Remind" targetRef="Reminded"/>
                """.formatted(
                                        task,
                                        when.startsWith("R") ? "timeCycle" : "timeDuration",
                                        when,
                                        delegate,
                                        property(recipients))
                        + start);
    }

    private static String property(String recipients) {
        return recipients.isEmpty() ? "" : """
                <bpmn:extensionElements><camunda:properties>
                  <camunda:property name="recipients" value="%s"/>
                </camunda:properties></bpmn:extensionElements>
                """.formatted(recipients);
    }

    public ChangedProcess replace(String text, String replacement) {
        assertThat(files.get(file)).contains(text);
        files.put(file, files.get(file).replace(text, replacement));
        return this;
    }

    public Map<String, String> files() {
        return files;
    }

    public SortedMap<String, byte[]> bytes() {
        SortedMap<String, byte[]> bytes = new TreeMap<>();
        files.forEach((name, text) -> bytes.put(name, text.getBytes(UTF_8)));
        return bytes;
    }
}
