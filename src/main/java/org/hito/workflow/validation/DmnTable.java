package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.model.dmn.Dmn;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.bpm.model.dmn.instance.Decision;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.Input;
import org.camunda.bpm.model.dmn.instance.Output;
import org.camunda.bpm.model.dmn.instance.Text;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.jspecify.annotations.Nullable;

/** The columns and cells of a DMN file that holds exactly one decision table. */
record DmnTable(Decision decision, HitPolicy hitPolicy, List<Column> inputs, List<Column> outputs, List<Rule> rules) {

    static final Map<String, Kind> TYPES = Map.of(
            "string", Kind.TEXT,
            "boolean", Kind.BOOLEAN,
            "integer", Kind.NUMBER,
            "long", Kind.NUMBER,
            "double", Kind.NUMBER,
            "number", Kind.NUMBER,
            "date", Kind.DATE);

    /**
     * @param name the expression of an input, or the name of an output
     * @param values the predefined values, or an empty text
     */
    record Column(String id, String name, String type, String values) {

        Kind kind() {
            return TYPES.getOrDefault(type, Kind.TEXT);
        }

        boolean isInteger() {
            return type.equals("integer") || type.equals("long");
        }

        String signature() {
            return name + " (" + type + ")";
        }

        /** Whether the text is a constant that fits this output column. */
        boolean accepts(String text) {
            return FeelCell.constant(text, kind()).isPresent()
                    && (!isInteger() || text.matches(type.equals("long") ? "-?\\d+" : "-?\\d{1,9}"));
        }

        List<Object> predefined() {
            return FeelCell.parse(values, kind()).map(FeelCell::constants).orElse(List.of());
        }
    }

    record Rule(String id, List<String> inputs, List<String> outputs) {}

    /** The table in the file that is named after the decision. */
    static Optional<DmnTable> find(String decision, Map<String, byte[]> files) {
        return files.entrySet().stream()
                .filter(it -> it.getKey().endsWith("/" + decision + ".dmn"))
                .findFirst()
                .flatMap(it -> read(it.getValue()));
    }

    /** Empty unless the content is valid DMN with one decision, which is a table. */
    static Optional<DmnTable> read(byte[] content) {
        try {
            DmnModelInstance model = Dmn.readModelFromStream(new ByteArrayInputStream(content));
            Collection<Decision> all = model.getModelElementsByType(Decision.class);
            return all.size() == 1 && all.iterator().next().getExpression() instanceof DecisionTable table
                    ? Optional.of(of(table)).filter(DmnTable::isRectangular)
                    : Optional.empty();
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    /** The distinct constants of an output column. */
    List<Object> results(int output) {
        Kind kind = outputs.get(output).kind();
        return rules.stream()
                .flatMap(it -> FeelCell.constant(it.outputs().get(output), kind).stream())
                .distinct()
                .toList();
    }

    Stream<Column> columns() {
        return Stream.concat(inputs.stream(), outputs.stream());
    }

    /** The schema makes these ids optional, but the engine refuses a table without them. */
    boolean hasIds() {
        return decision.getParentElement().getAttributeValue("id") != null
                && Stream.concat(columns().map(Column::id), rules.stream().map(Rule::id))
                        .noneMatch(String::isEmpty);
    }

    private boolean isRectangular() {
        return rules.stream()
                .allMatch(it ->
                        it.inputs().size() == inputs.size() && it.outputs().size() == outputs.size());
    }

    private static DmnTable of(DecisionTable table) {
        return new DmnTable(
                (Decision) table.getParentElement(),
                table.getHitPolicy(),
                table.getInputs().stream().map(DmnTable::input).toList(),
                table.getOutputs().stream().map(DmnTable::output).toList(),
                table.getRules().stream()
                        .map(rule -> new Rule(
                                Objects.toString(rule.getId(), ""),
                                rule.getInputEntries().stream()
                                        .map(it -> text(it.getText()))
                                        .toList(),
                                rule.getOutputEntries().stream()
                                        .map(it -> text(it.getText()))
                                        .toList()))
                        .toList());
    }

    private static Column input(Input input) {
        return new Column(
                Objects.toString(input.getId(), ""),
                text(input.getInputExpression().getText()),
                Objects.toString(input.getInputExpression().getTypeRef(), ""),
                input.getInputValues() == null
                        ? ""
                        : text(input.getInputValues().getText()));
    }

    private static Column output(Output output) {
        return new Column(
                Objects.toString(output.getId(), ""),
                Objects.toString(output.getName(), ""),
                Objects.toString(output.getTypeRef(), ""),
                output.getOutputValues() == null
                        ? ""
                        : text(output.getOutputValues().getText()));
    }

    private static String text(@Nullable Text text) {
        return text == null ? "" : text.getTextContent().trim();
    }
}
