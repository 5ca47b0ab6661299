package org.hito.form;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.typed.AmountParser;
import org.hito.form.typed.TypedText;
import org.hito.platform.i18n.LargeAmountFormatter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One form component, prepared for rendering.
 *
 * @param id the id of the HTML element that an error links to
 * @param name the parameter's name, which is also the path that errors use
 * @param value the input's value, or display text if it is read-only
 * @param error the error message; empty if there is none
 * @param dependsOn the names of the parameters that decide whether it is shown
 * @param decides whether other fields depend on it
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

        List<ViewNode> children,
        List<ViewRow> rows) {

    /** The content of a text block. */
    public String html() {
        return Markdown.html(field.text());
    }

    /** An option and whether it is chosen. */
    public record ViewOption(String id, String value, String label, boolean chosen) {}

    /**
     * A row of a list. The number shown to users starts at one.
     *
     * @param id the id of its HTML element
     * @param rowId see {@link RowIds}
     */
    public record ViewRow(
            int index, String id, String rowId, String name, String error, ListLayout layout, List<ViewNode> children) {
        /** The name of the parameter that carries {@link #rowId}. */
        public String rowIdName() {
            return RowIds.PARAMETER + name;
        }

        /** The name of the parameter with the number that the row should have. */
        public String positionName() {
            return ParameterReader.POSITION + name;
        }

        /** The row's node of a field. */
        public ViewNode node(FormField field) {
            return children.stream()
                    .flatMap(ViewNode::withDescendants)
                    .filter(it -> it.field.path().equals(field.path()))
                    .findFirst()
                    .orElseThrow();
        }

        /** The fields below the row. A folded group needs no second fold. */
        public List<ViewNode> folded() {
            return layout.folded().stream()
                    .map(this::node)
                    .flatMap(it -> it.folded() && !it.conditional() ? it.children.stream() : Stream.of(it))
                    .toList();
        }

        /** Whether a field below the row has an answer. */
        public boolean hasFoldedAnswers() {
            return folded().stream().anyMatch(ViewNode::filled);
        }

        public boolean hasFoldedErrors() {
            return folded().stream().anyMatch(ViewNode::anyFailed);
        }

        public int number() {
            return index + 1;
        }
    }

    /** This node, and those of the fields in it if it is a group. */
    Stream<ViewNode> withDescendants() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(ViewNode::withDescendants));
    }

    public boolean isInRow() {
        return name.contains("[");
    }

    /** How the rows of a list are laid out. */
    public ListLayout layout() {
        return rows.isEmpty() ? ListLayout.of(field, true) : rows.get(0).layout();
    }

    /** The fields of a list that a pasted column can stand for. A read-only name finds its row. */
    public List<FormField> pastable() {
        return Stream.concat(RowNames.field(field).filter(FormField::readonly).stream(), layout().inputs().stream())
                .toList();
    }

    /** Whether a list has a row with an answer. */
    public boolean hasAnswers() {
        return filled();
    }

    /** Whether it is a drop-down list whose answer is none of its options. */
    public boolean hasUnknownChoice() {
        return field.type() == FieldType.SELECT
                && !field.readonly()
                && !value.isEmpty()
                && options.stream().noneMatch(ViewOption::chosen);
    }

    /** What a list has to ask about its rows. */
    public List<UnknownChoice> unknownChoices() {
        return UnknownChoice.in(id, rows);
    }

    /** The path of the column whose rows it names, or null. */
    public @Nullable String oneOf() {
        return field.properties().get(FormField.ONE_OF);
    }

    /** Returns the name of the template fragment that renders it. */
    public String kind() {
        return field.readonly() && !field.type().isContainer() ? "readonly" : ValidationCollector.kind(field);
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

    public boolean optional() {
        return field.optional();
    }

    public boolean canAdd() {
        return field.hasOwnRows() && rows.size() < RowRule.MAX_ROWS;
    }

    public boolean namesOrganisations() {
        return RowNames.namesOrganisations(field);
    }

    public boolean canRemove() {
        return field.hasOwnRows();
    }

    /** The rows of a list that its page offers to bring back, given the parameters of the request. */
    public List<RemovedRow> removedRows(@Nullable Map<String, List<String>> parameters) {
        return parameters == null || !canRemove() ? List.of() : RemovedRow.offered(this, parameters);
    }

    public boolean multiple() {
        return field.fileRule().multiple();
    }

    public String accept() {
        return field.fileRule().accept();
    }

    /** Whether it is a step of a form that is filled in step by step. */
    public boolean step() {
        return field.properties().containsKey(FormSchemaValidator.STEP);
    }

    /** Whether it can be a step of a form: a labelled group that is not conditional. */
    boolean part() {
        return field.type() == FieldType.GROUP && !label().isBlank() && !conditional();
    }

    /** Whether it is optional as a whole and collapsed by default. */
    public boolean folded() {
        return field.folded();
    }

    /** Whether a collapsed section must be shown open, because it has content or errors. */
    public boolean unfolded() {
        return anyFailed() || filled() || hasAddedRows();
    }

    /** Whether the user added a row, even an empty one. */
    private boolean hasAddedRows() {
        return rows.size() > Math.max(1, field.rowRule().defaultRows())
                || children.stream().anyMatch(ViewNode::hasAddedRows);
    }

    /** Whether it or any nested field has an answer. Default values do not count. */
    private boolean filled() {
        String offered = field.preselected().map(it -> it.asString("")).orElse("");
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

    /** Returns the labels of its inputs. */
    public List<String> asks() {
        return field.inputLabels();
    }

    /** Whether it shows exactly this answer. */
    boolean showsAnswer(JsonNode answer) {
        return switch (field.type()) {
            case GROUP ->
                children.stream()
                        .allMatch(it -> it.showsAnswer(
                                it.field().hasKey() ? answer.path(it.field().key()) : answer));
            case LIST ->
                rows.size() == answer.size()
                        && rows.stream()
                                .allMatch(row -> row.children().stream()
                                        .allMatch(it -> it.showsAnswer(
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

    /** Whether it or any nested field has an error. */
    public boolean anyFailed() {
        return failed()
                || children.stream().anyMatch(ViewNode::anyFailed)
                || rows.stream()
                        .anyMatch(row -> !row.error().isEmpty()
                                || row.children().stream().anyMatch(ViewNode::anyFailed));
    }

    /** Whether it or any nested field lacks a required answer. */
    public boolean open() {
        boolean blank =
                value.isEmpty() && documents.isEmpty() && options.stream().noneMatch(ViewOption::chosen);
        return !hidden && (needsAnswer() && blank || inside(ViewNode::open));
    }

    /** Whether it or any nested field is required. */
    public boolean mustBeAnswered() {
        return !hidden && (needsAnswer() || inside(ViewNode::mustBeAnswered));
    }

    private boolean needsAnswer() {
        return required() && !field.readonly() && !field.type().isContainer();
    }

    /** Tests the nested fields, skipping optional rows that are still blank. */
    private boolean inside(Predicate<ViewNode> wanted) {
        return children.stream().anyMatch(wanted)
                || rows.stream()
                        .filter(row -> required() || !canRemove() || filled(row))
                        .anyMatch(row -> row.children().stream().anyMatch(wanted));
    }

    /** Returns the singular label of a row; empty if the form has none. */
    public String rowName() {
        return field.properties().getOrDefault("row", "");
    }

    /** Whether a date picker can show the value: it is empty or a valid date. */
    public boolean pickable() {
        return value.isEmpty() || DateCheck.isDate(value);
    }

    public boolean anyChosen() {
        return value.isEmpty() && options.stream().anyMatch(ViewOption::chosen);
    }

    /** The number pads of iOS have no minus key. */
    public String inputMode() {
        BigDecimal least = least();
        if (least == null || least.signum() < 0) {
            return "text";
        }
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

    /** Returns a number's minimum, or null. */
    public @Nullable BigDecimal least() {
        return field.validation().min();
    }

    /** Returns the kind of text that the field holds, for input helper scripts; empty for plain text. */
    public String holds() {
        return field.properties().getOrDefault(TypedText.PROPERTY, "");
    }

    /** Returns the sibling parameter that receives the name of the selected value; empty if there is none. */
    public String names() {
        String key = field.properties().getOrDefault("names", "");
        return key.isEmpty() ? "" : name.substring(0, name.lastIndexOf('.') + 1) + key;
    }

    public boolean money() {
        return field.money();
    }

    /** The amount of a money field in words; empty if it is small or is no amount. See {@link LargeAmountFormatter#of}. */
    public String inWords(String scales, Locale locale) {
        return AmountParser.read(value, decimals(), unit())
                .map(it -> LargeAmountFormatter.of(it, scales, locale))
                .orElse("");
    }

    /** Returns the currency or unit shown beside a number; empty if the user selects it or there is none. */
    public String unit() {
        return field.unit();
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
