package org.hito.modelling.comparison;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.workflow.validation.RequestModel;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Converts a BPMN file to an {@link Outline}, so that two versions can be compared. A sequence flow counts as a property of
 * its source, so redrawing the same arrow is no change.
 */
final class ProcessOutline {

    private static final Set<String> DRAWING = Set.of(
            "collaboration", "laneSet", "textAnnotation", "association", "group", "category", "incoming", "outgoing");

    private static final Set<String> CONTAINERS = Set.of("definitions", "process", "subProcess");

    /** Editors add and remove attributes that have these values. */
    private static final Map<String, String> DEFAULTS = Map.of("triggeredByEvent", "false", "isInterrupting", "true");

    private static final Set<String> FLOW_ENDS = Set.of("sourceRef", "targetRef");

    /**
     * A sequence flow.
     *
     * @param value what is compared, apart from the flow's ends
     * @param otherwise whether it is the default flow of its source
     */
    record Link(String source, String target, String value, boolean otherwise, String label, String condition) {}

    private final String process;
    private final ComparisonTexts comparisonTexts;
    private final ExpressionDescriber expressions;
    private final Map<String, Element> nodes = new LinkedHashMap<>();
    private final MultiValueMap<String, Element> flowsBySource = new LinkedMultiValueMap<>();
    private final Map<String, String> formTitles = new HashMap<>();
    private final Map<String, String> questionLabels = new HashMap<>();

    /** @param forms finds a form of the same release by its id */
    ProcessOutline(
            String process,
            byte[] content,
            Function<String, Optional<FormOutline>> forms,
            ComparisonTexts comparisonTexts) {
        this.process = process;
        this.comparisonTexts = comparisonTexts;
        this.expressions = new ExpressionDescriber(comparisonTexts);
        collect(ModelXml.parse(content));
        questionLabels.put(RequestModel.APPROVED, comparisonTexts.text("council-approved"));
        questionLabels.put(RequestModel.RETURNED, comparisonTexts.text("council-returned"));
        nodes.values().stream()
                .map(it -> values(it).get("camunda.formRef"))
                .filter(Objects::nonNull)
                .distinct()
                .forEach(id -> forms.apply(id).ifPresent(form -> {
                    formTitles.put(id, form.title());
                    questionLabels.putAll(form.labels());
                }));
    }

    /** Gateways come last, because a reader looks for the steps first. */
    Outline outline() {
        return new Outline(
                comparisonTexts.text("kind.process") + " " + name(process),
                nodes.values().stream()
                        .sorted(Comparator.comparing(it -> ModelXml.name(it).endsWith("Gateway")))
                        .map(this::part)
                        .toList(),
                List.of());
    }

    List<Link> links() {
        return nodes.values().stream()
                .flatMap(node -> outgoing(node).stream()
                        .map(flow -> new Link(
                                node.getAttribute("id"),
                                flow.getAttribute("targetRef"),
                                isDefault(node, flow) + " " + flowValues(flow),
                                isDefault(node, flow),
                                flow.getAttribute("name"),
                                flowValues(flow).getOrDefault("conditionExpression", ""))))
                .toList();
    }

    /** The name of a node's XML element; empty for an unknown node. */
    String type(String id) {
        return Optional.ofNullable(nodes.get(id)).map(ModelXml::name).orElse("");
    }

    Optional<String> form(String id) {
        return Optional.ofNullable(nodes.get(id)).map(it -> values(it).get("camunda.formRef"));
    }

    private void collect(Element container) {
        for (Element child : ModelXml.children(container)) {
            if (ModelXml.name(child).equals("sequenceFlow")) {
                flowsBySource.add(child.getAttribute("sourceRef"), child);
            } else if (isPart(child)) {
                nodes.put(child.getAttribute("id"), child);
                collect(child);
            }
        }
    }

    private static boolean isPart(Node node) {
        String name = ModelXml.name(node);
        return node instanceof Element element
                && element.hasAttribute("id")
                && CONTAINERS.contains(ModelXml.name(element.getParentNode()))
                && !DRAWING.contains(name)
                && !name.equals("documentation")
                && !name.endsWith("Characteristics");
    }

    private static Map<String, String> values(Element node) {
        Map<String, String> values = ModelXml.flatten(node, it -> isPart(it) || DRAWING.contains(ModelXml.name(it)));
        values.remove("default");
        values.remove("camunda.formRefBinding", "deployment");
        DEFAULTS.forEach(values::remove);
        if (node.hasAttribute("attachedToRef")) {
            values.putIfAbsent("cancelActivity", "true");
        }
        if (node.getParentNode() instanceof Element parent
                && ModelXml.name(parent).equals("subProcess")) {
            values.put("parent", parent.getAttribute("id"));
        }
        return values;
    }

    private OutlineElement part(Element node) {
        String id = node.getAttribute("id");
        OutlineElement outlineElement = new OutlineElement(id, kind(node), name(id));
        outlineElement.put("kind", comparisonTexts.label("type"), ModelXml.name(node), kind(node));
        values(node)
                .forEach((key, value) ->
                        outlineElement.put(key, comparisonTexts.label(key), value, describe(key, value)));
        List<Element> flows = outgoing(node);
        outlineElement.put(
                "next",
                comparisonTexts.label("next"),
                flows.stream()
                        .map(it -> it.getAttribute("targetRef") + " " + isDefault(node, it) + " " + flowValues(it))
                        .collect(Collectors.joining("\n")),
                flows.stream().map(it -> describeFlow(node, it)).collect(Collectors.joining("\n")));
        return outlineElement;
    }

    private String describe(String key, String value) {
        return switch (key) {
            case "name", "documentation" -> value;
            case "camunda.candidateGroups",
                    "camunda.candidateStarterGroups",
                    "camunda.properties.property.recipients" ->
                Stream.of(value.split(","))
                        .map(String::strip)
                        .map(it -> comparisonTexts.textOr(
                                "role." + it,
                                comparisonTexts.messageOr(
                                        "analysis.done-by." + it,
                                        comparisonTexts.text(
                                                "own-group",
                                                comparisonTexts.groups().apply(it)))))
                        .collect(Collectors.joining(", "));
            case "camunda.formRef" -> comparisonTexts.quote(formTitles.getOrDefault(value, value));
            case "camunda.decisionRef" ->
                comparisonTexts.quote(comparisonTexts.messageOr("DecisionTable." + value, value));
            case "camunda.delegateExpression" ->
                value.equals("${remindDelegate}") ? comparisonTexts.text("reminder") : value;
            case "calledElement" -> comparisonTexts.textOr("process." + value, value);
            case "camunda.dueDate" -> expressions.dueDate(value);
            case "timerEventDefinition.timeDuration" -> expressions.duration(value);
            case "timerEventDefinition.timeCycle" -> expressions.cycle(value);
            case "attachedToRef", "parent", "messageEventDefinition.messageRef", "errorEventDefinition.errorRef" ->
                reference(value);
            default -> comparisonTexts.value(value);
        };
    }

    /** An exclusive gateway takes the first flow that applies, so only there does the order in the file matter. */
    private List<Element> outgoing(Element node) {
        boolean ordered = ModelXml.name(node).equals("exclusiveGateway");
        return flowsBySource.getOrDefault(node.getAttribute("id"), List.of()).stream()
                .sorted(Comparator.comparing((Element it) -> isDefault(node, it))
                        .thenComparing(it -> ordered ? "" : it.getAttribute("targetRef")))
                .toList();
    }

    private static boolean isDefault(Element source, Element flow) {
        return source.hasAttribute("default") && source.getAttribute("default").equals(flow.getAttribute("id"));
    }

    private static Map<String, String> flowValues(Element flow) {
        Map<String, String> values = ModelXml.flatten(flow, it -> FLOW_ENDS.contains(ModelXml.name(it)));
        values.values().removeIf(String::isEmpty);
        return values;
    }

    private String describeFlow(Element source, Element flow) {
        Map<String, String> values = flowValues(flow);
        String text = reference(flow.getAttribute("targetRef"));
        String condition = values.remove("conditionExpression");
        if (condition != null) {
            text = comparisonTexts.text("flow.if", text, expressions.condition(condition, questionLabels));
        }
        if (isDefault(source, flow)) {
            text = comparisonTexts.text("flow.otherwise", text);
        }
        String label = values.remove("name");
        if (label != null) {
            text = comparisonTexts.translate(process + "." + flow.getAttribute("id"), label) + ": " + text;
        }
        return values.isEmpty() ? text : text + " (" + String.join(", ", values.values()) + ")";
    }

    private String kind(Element node) {
        String type = ModelXml.name(node);
        if (node.getAttribute("calledElement").equals(RequestModel.VOTE)) {
            return comparisonTexts.text("kind.vote");
        }
        boolean joins = type.endsWith("Gateway") && outgoing(node).size() == 1;
        return comparisonTexts.textOr("kind." + (joins ? "join" : type), type);
    }

    String reference(String id) {
        Element node = nodes.get(id);
        return node == null || isNamed(id) || condition(id).isPresent() ? name(id) : kind(node) + " " + name(id);
    }

    /** An unnamed element, usually a gateway, is identified by its first condition, or else by what follows it. */
    private String name(String id) {
        Element node = nodes.get(id);
        if (node != null && isNamed(id)) {
            return comparisonTexts.quote(
                    comparisonTexts.translate(id.equals(process) ? id : process + "." + id, node.getAttribute("name")));
        }
        return condition(id)
                .or(() -> flowsBySource.getOrDefault(id, List.of()).stream()
                        .map(it -> it.getAttribute("targetRef"))
                        .filter(this::isNamed)
                        .findFirst()
                        .map(it -> comparisonTexts.text("unnamed", name(it))))
                .orElse(id);
    }

    private Optional<String> condition(String id) {
        return flowsBySource.getOrDefault(id, List.of()).stream()
                .flatMap(it -> Stream.ofNullable(flowValues(it).get("conditionExpression")))
                .findFirst()
                .map(it -> comparisonTexts.text("if", expressions.condition(it, questionLabels)));
    }

    private boolean isNamed(String id) {
        Element node = nodes.get(id);
        return node != null && !node.getAttribute("name").isBlank();
    }
}
