package org.hito.modelling.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Converts a DMN file to an {@link Outline}, so that two versions can be compared: the decision, the columns of its table,
 * and the rules with one property for each cell.
 */
final class TableOutline {

    private static final Set<String> DRAWING = Set.of(
            "inputData",
            "requiredInput",
            "knowledgeSource",
            "authorityRequirement",
            "textAnnotation",
            "association",
            "exporter",
            "exporterVersion");

    private static final Set<String> OWN_PARTS = Set.of("input", "output", "rule", "inputEntry", "outputEntry");

    private final String decision;
    private final Element definitions;
    private final ComparisonTexts comparisonTexts;

    TableOutline(String decision, byte[] content, ComparisonTexts comparisonTexts) {
        this.decision = decision;
        this.definitions = ModelXml.parse(content);
        this.comparisonTexts = comparisonTexts;
    }

    Outline outline() {
        Map<String, String> values = values(definitions);
        values.keySet().removeAll(Set.of("name", "namespace"));
        values.putIfAbsent("decision.decisionTable.hitPolicy", "UNIQUE");
        String name =
                comparisonTexts.translate("DecisionTable." + decision, values.getOrDefault("decision.name", decision));
        OutlineElement root = part("", "table", comparisonTexts.quote(name), values);
        List<OutlineElement> parts = new ArrayList<>(List.of(root));
        for (String kind : List.of("input", "output")) {
            elements(kind)
                    .forEach(it -> parts.add(part(columnId(it), kind, comparisonTexts.quote(heading(it)), values(it))));
        }
        List<OutlineElement> rules = rules();
        parts.addAll(rules);
        return new Outline(root.kind() + " " + root.name(), parts, rules);
    }

    /** Puts each row of a result into words. */
    List<String> describe(List<Map<String, Object>> rows) {
        return rows.stream().map(this::describeRow).toList();
    }

    private String describeRow(Map<String, Object> row) {
        return elements("output").stream()
                .filter(it -> row.get(it.getAttribute("name")) != null)
                .map(it -> heading(it) + ": " + result(String.valueOf(row.get(it.getAttribute("name")))))
                .collect(Collectors.joining(" · "));
    }

    private String result(String value) {
        String prefix = decision.equals("gate-criteria") ? "project.criterion." : "reason." + decision + ".";
        return comparisonTexts.messageOr(
                prefix + value, comparisonTexts.textOr("result." + value, comparisonTexts.value(value)));
    }

    private List<OutlineElement> rules() {
        List<Element> inputs = elements("input");
        List<Element> outputs = elements("output");
        List<OutlineElement> rules = new ArrayList<>();
        for (Element rule : elements("rule")) {
            Map<String, String> values = values(rule);
            String number = String.valueOf(rules.size() + 1);
            String description = values.get("description");
            OutlineElement outlineElement = part(
                    rule.hasAttribute("id") ? rule.getAttribute("id") : number,
                    "rule",
                    description == null ? number : number + " " + comparisonTexts.quote(description),
                    values);
            putCells(outlineElement, "input", inputs, ModelXml.children(rule, "inputEntry"));
            putCells(outlineElement, "output", outputs, ModelXml.children(rule, "outputEntry"));
            rules.add(outlineElement);
        }
        return rules;
    }

    private void putCells(OutlineElement rule, String kind, List<Element> columns, List<Element> cells) {
        for (int i = 0; i < Math.min(columns.size(), cells.size()); i++) {
            Map<String, String> values = values(cells.get(i));
            // A dash and an empty cell both match any value.
            values.remove("text", "-");
            String cell = String.join(" ", values.values());
            rule.put(
                    "cell." + columnId(columns.get(i)),
                    comparisonTexts.text("cell." + kind, heading(columns.get(i))),
                    cell,
                    kind.equals("output")
                            ? result(cell.replaceFirst("^\"([^\"]*)\"$", "$1"))
                            : new ExpressionDescriber(comparisonTexts).cell(cell));
        }
    }

    private OutlineElement part(String id, String kind, String name, Map<String, String> values) {
        OutlineElement outlineElement = new OutlineElement(id, comparisonTexts.text("kind." + kind), name);
        values.forEach((key, value) -> outlineElement.put(
                key,
                comparisonTexts.label(key),
                value,
                key.endsWith("hitPolicy") ? comparisonTexts.textOr("hit-policy." + value, value) : value));
        return outlineElement;
    }

    private List<Element> elements(String name) {
        return ModelXml.children(definitions, "decision").stream()
                .flatMap(it -> ModelXml.children(it, "decisionTable").stream())
                .flatMap(it -> ModelXml.children(it, name).stream())
                .toList();
    }

    private static String columnId(Element column) {
        return column.hasAttribute("id")
                ? column.getAttribute("id")
                : values(column).toString();
    }

    private String heading(Element column) {
        return Stream.of(column.getAttribute("label"), column.getAttribute("name"))
                .filter(it -> !it.isBlank())
                .findFirst()
                .map(it -> comparisonTexts.translate(decision + "." + columnId(column), it))
                .orElseGet(() -> values(column).getOrDefault("inputExpression.text", ""));
    }

    private static Map<String, String> values(Element element) {
        return ModelXml.flatten(
                element, it -> DRAWING.contains(ModelXml.name(it)) || OWN_PARTS.contains(ModelXml.name(it)));
    }
}
