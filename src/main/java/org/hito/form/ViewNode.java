package org.hito.form;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.typed.TypedAmount;
import org.hito.form.typed.TypedText;
import org.hito.platform.web.AmountWords;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One component as the page shows it.
 *
 * @param id of the HTML element that an error links to
 * @param name of the parameter, also the path that errors use
 * @param value what is in the field, or in words if it is read-only
 * @param error how to mend it; empty if nothing is wrong
 * @param dependsOn names of the parameters that decide whether it is shown
 * @param decides whether others depend on it
 */
public record ViewNode(
        FormField field,
        String id,
        String name,
        String value,
        String error,
        boolean hidden,
        List<String> dependsOn,
        boolean decides,
        List<ViewOption> options,
        List<FormDocument> documents,
        List<Markdown.Block> blocks,
        List<ViewNode> children,
        List<ViewRow> rows) {

    /** An option and whether it is chosen. */
    public record ViewOption(String id, String value, String label, boolean chosen) {}

    /** A row of a list; numbers for people start at one. */
    public record ViewRow(int index, String id, String name, String error, List<ViewNode> children) {
        /** In a grid, the fields that have a column. */
        public List<ViewNode> cells() {
            return children.stream().filter(it -> !it.folded()).toList();
        }

        public int number() {
            return index + 1;
        }
    }

    /** Which fragment of the template shows it. */
    public String kind() {
        return field.readonly() && !field.type().isContainer() ? "readonly" : Findings.kind(field);
    }

    public String label() {
        return field.label();
    }

    public String help() {
        return field.help();
    }

    public boolean failed() {
        return !error.isEmpty();
    }

    public boolean conditional() {
        return !dependsOn.isEmpty();
    }

    public String depends() {
        return String.join(" ", dependsOn);
    }

    public boolean required() {
        return field.required();
    }

    /** Marked in words where an answer may be left out; a tick always may. */
    public boolean optional() {
        boolean asked = field.type() != FieldType.CHECKBOX && (field.type() != FieldType.LIST || canRemove());
        return asked
                && !field.required()
                && !field.readonly()
                && !field.properties().containsKey(FormField.CONDITIONALLY_REQUIRED);
    }

    public boolean canAdd() {
        return !field.readonly() && field.rowRule().addRemove() && rows.size() < RowRule.MAX_ROWS;
    }

    public boolean canRemove() {
        return !field.readonly() && field.rowRule().addRemove();
    }

    public boolean multiple() {
        return field.fileRule().multiple();
    }

    public String accept() {
        return field.fileRule().accept();
    }

    /** Whether it is a step of a form that is filled in step by step. */
    public boolean step() {
        return field.properties().containsKey(SchemaRules.STEP);
    }

    /** Whether it can be a part of a form: a group with a name, whatever the answers are. */
    boolean part() {
        return field.type() == FieldType.GROUP && !label().isBlank() && !conditional();
    }

    /** Whether it can be left out as a whole and is opened only by those who need it. */
    public boolean folded() {
        return field.folded();
    }

    /** Whether what is folded away has to be seen: something is in it, or wrong with it. */
    public boolean unfolded() {
        return anyFailed() || filled() || grown();
    }

    /** Whether somebody added a row, though nothing is in it yet. */
    private boolean grown() {
        return rows.size() > Math.max(1, field.rowRule().defaultRows())
                || children.stream().anyMatch(ViewNode::grown);
    }

    /** Whether somebody answered it, or something inside; what the page offers by itself is no answer. */
    private boolean filled() {
        String offered = field.defaultValue().map(it -> it.asString("")).orElse("");
        boolean ticked = field.type() != FieldType.CHECKBOX || value.equals("true");
        return ticked && !value.isEmpty() && !value.equals(offered)
                || options.stream().anyMatch(it -> it.chosen() && !it.value().equals(offered))
                || !documents.isEmpty()
                || children.stream().anyMatch(ViewNode::filled)
                || rows.stream().anyMatch(ViewNode::filled);
    }

    private static boolean filled(ViewRow row) {
        return row.children().stream().anyMatch(ViewNode::filled);
    }

    /** What it asks for, in the words of its fields. */
    public List<String> asks() {
        return field.asks();
    }

    /** Whether it shows just this answer. */
    boolean says(JsonNode answer) {
        return switch (field.type()) {
            case GROUP ->
                children.stream()
                        .allMatch(it -> it.says(
                                it.field().hasKey() ? answer.path(it.field().key()) : answer));
            case LIST ->
                rows.size() == answer.size()
                        && rows.stream().allMatch(row -> row.children().stream()
                                .allMatch(it -> it.says(
                                        it.field().hasKey()
                                                ? answer.path(row.index())
                                                        .path(it.field().key())
                                                : answer.path(row.index()))));
            case FILES ->
                documents.stream()
                        .map(FormDocument::id)
                        .toList()
                        .equals(answer.valueStream().map(it -> it.asString("")).toList());
            default ->
                field.type().isChoice()
                        ? options.stream()
                                .filter(ViewOption::chosen)
                                .map(ViewOption::value)
                                .toList()
                                .equals((answer.isArray() ? answer.valueStream() : Stream.of(answer))
                                        .map(it -> it.asString(""))
                                        .filter(it -> !it.isEmpty())
                                        .toList())
                        : value.equals(answer.asString(""));
        };
    }

    /** Whether it, or something inside, is wrong. */
    public boolean anyFailed() {
        return failed()
                || children.stream().anyMatch(ViewNode::anyFailed)
                || rows.stream()
                        .anyMatch(row -> !row.error().isEmpty()
                                || row.children().stream().anyMatch(ViewNode::anyFailed));
    }

    /** Whether it asks for an answer that is not there, or something inside does. */
    public boolean open() {
        boolean blank =
                value.isEmpty() && documents.isEmpty() && options.stream().noneMatch(ViewOption::chosen);
        return !hidden && (wanted() && blank || inside(ViewNode::open));
    }

    /** Whether it has to be answered, or something inside. */
    public boolean mustBeAnswered() {
        return !hidden && (wanted() || inside(ViewNode::mustBeAnswered));
    }

    private boolean wanted() {
        return required() && !field.readonly() && !field.type().isContainer();
    }

    /** Rows that nobody has begun ask for nothing. */
    private boolean inside(Predicate<ViewNode> wanted) {
        return children.stream().anyMatch(wanted)
                || rows.stream()
                        .filter(row -> required() || !canRemove() || filled(row))
                        .anyMatch(row -> row.children().stream().anyMatch(wanted));
    }

    /** What one row is called, in the singular; empty if the form does not say. */
    public String rowName() {
        return field.properties().getOrDefault("row", "");
    }

    /** Whether a date picker can show it: nothing or a date, but not what somebody mistyped. */
    public boolean pickable() {
        return value.isEmpty() || DateCheck.isDate(value);
    }

    public boolean anyChosen() {
        return value.isEmpty() && options.stream().anyMatch(ViewOption::chosen);
    }

    public String inputMode() {
        return decimals() > 0 ? "decimal" : "numeric";
    }

    /** The key of the choice that determines the number's unit, or null. */
    public @Nullable String unitChoice() {
        return field.properties().get(FormField.UNIT_CHOICE);
    }

    public Map<String, String> unitsByOption() {
        return field.unitsByOption();
    }

    /** How many decimals a number may have. */
    public int decimals() {
        return field.typedDecimals();
    }

    /** What a number must be at least, or null. */
    public @Nullable BigDecimal least() {
        return field.validation().min();
    }

    /** What its line of text holds, for scripts that help to type it; empty for plain text. */
    public String holds() {
        return field.properties().getOrDefault(TypedText.PROPERTY, "");
    }

    /** The parameter beside it that takes the name of what was chosen here; empty for none. */
    public String names() {
        String key = field.properties().getOrDefault("names", "");
        return key.isEmpty() ? "" : name.substring(0, name.lastIndexOf('.') + 1) + key;
    }

    public boolean money() {
        return field.money();
    }

    /** The amount of a money field in words; empty if it is small or is no amount. See {@link AmountWords#of}. */
    public String inWords(String scales, Locale locale) {
        return TypedAmount.read(value, decimals(), unit())
                .map(it -> AmountWords.of(it, scales, locale))
                .orElse("");
    }

    /** The currency or unit that stands beside a number; empty where it is chosen, or there is none. */
    public String unit() {
        return field.currency().orElse(field.properties().getOrDefault(FormField.UNIT, ""));
    }

    /** Ids of hint, unit, amount in words and error for {@code aria-describedby}; empty if there are none. */
    public String describedBy() {
        return Stream.of(
                        help().isEmpty() ? "" : id + "-hint",
                        unit().isEmpty() ? "" : id + "-unit",
                        money() ? id + "-words" : "",
                        failed() ? id + "-error" : "")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
