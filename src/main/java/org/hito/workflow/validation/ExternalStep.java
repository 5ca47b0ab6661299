package org.hito.workflow.validation;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputOutput;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/**
 * The inputs, outputs and error codes that a BPMN model declares for one external task, which a worker outside Hito
 * performs.
 *
 * @param inputs by the name that the worker sees: a text with placeholders such as <code>${amount}</code>
 * @param outputs by the name that conditions read: a placeholder for the worker's variable
 * @param errorCodes those of the boundary events; the empty code catches every error
 */
public record ExternalStep(
        String name,
        Map<String, String> inputs,
        Map<String, String> outputs,
        Set<String> errorCodes,
        Map<String, String> properties) {

    /** What every external task can pass. */
    static final Set<String> CONTEXT = Set.of(
            "initiativeId",
            "initiativeName",
            "initiativeReference",
            "projectId",
            "projectName",
            "execution.processBusinessKey");

    private static final Pattern PLACEHOLDER = Pattern.compile("[$#]\\{\\s*(\\w+|execution\\.processBusinessKey)\\s*}");

    static boolean isExternal(ModelElementInstance element) {
        return element instanceof ServiceTask task && "external".equals(task.getCamundaType());
    }

    static ExternalStep of(ServiceTask task) {
        Map<String, String> properties = new TreeMap<>();
        Map<String, String> inputs = new TreeMap<>();
        Map<String, String> outputs = new TreeMap<>();
        StandardSteps.extensions(task).forEach(extension -> {
            if (extension instanceof CamundaInputOutput mapping) {
                mapping.getCamundaInputParameters().forEach(it -> inputs.put(nameOf(it), valueOf(it)));
                mapping.getCamundaOutputParameters().forEach(it -> outputs.put(nameOf(it), valueOf(it)));
            } else if (extension instanceof CamundaProperties all) {
                all.getCamundaProperties()
                        .forEach(it -> properties.put(nameOf(it), Objects.toString(it.getCamundaValue(), "")));
            }
        });
        Set<String> errorCodes = task.getParentElement().getChildElementsByType(BoundaryEvent.class).stream()
                .filter(it -> task.equals(it.getAttachedTo()))
                .flatMap(it -> it.getChildElementsByType(ErrorEventDefinition.class).stream())
                .map(it -> it.getError() == null
                        ? ""
                        : Objects.toString(it.getError().getErrorCode(), ""))
                .collect(Collectors.toSet());
        return new ExternalStep(
                Objects.toString(task.getName(), task.getId()), inputs, outputs, errorCodes, properties);
    }

    /** The name in a text that is exactly one placeholder. */
    public static Optional<String> variable(String text) {
        return Optional.of(PLACEHOLDER.matcher(text)).filter(Matcher::matches).map(it -> it.group(1));
    }

    public static String fill(String text, Function<String, String> values) {
        return PLACEHOLDER.matcher(text).replaceAll(it -> Matcher.quoteReplacement(values.apply(it.group(1))));
    }

    /** The name under which the worker sends a result. */
    public String source(String result) {
        return variable(outputs.getOrDefault(result, "")).orElse(result);
    }

    public boolean catches(String errorCode) {
        return errorCodes.contains(errorCode) || errorCodes.contains("");
    }

    /** The answers, results and variables that the inputs read. */
    Set<String> reads() {
        return inputs.values().stream()
                .flatMap(it -> PLACEHOLDER.matcher(it).results())
                .map(it -> it.group(1))
                .filter(it -> !CONTEXT.contains(it))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String nameOf(ModelElementInstance element) {
        return Objects.toString(element.getAttributeValue("name"), "");
    }

    /** Scripts, lists and maps count as empty, which the check rejects. */
    private static String valueOf(ModelElementInstance parameter) {
        return parameter.getDomElement().getChildElements().isEmpty()
                ? parameter.getTextContent().strip()
                : "";
    }
}
