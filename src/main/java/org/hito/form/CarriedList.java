package org.hito.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.form.typed.PlainText;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A list whose rows come from the lists of earlier forms, as its property {@code from} says.
 *
 * @param sources each is a form's id, a dot and the path of a list
 * @param except leaves out the source rows for which it holds
 */
public record CarriedList(FormField list, List<String> sources, Mode mode, Optional<HideCondition> except) {

    /** The property that says which rows a list carries: {@code all} or {@code ticked}. */
    static final String ROWS = "fromRows";

    static final String EXCEPT = "fromExcept";
    static final String SEPARATOR = " *, *";

    private static final Pattern DAY = Pattern.compile("(\\d{4})-\\d{2}-\\d{2}");

    /** Which rows a list starts with. */
    public enum Mode {
        /** Those of its source. */
        PREFILLED,
        /** Those of the first source that has any. */
        ALL,
        /** None: its user ticks those that she wants. */
        TICKED
    }

    /** The rows that one source has, with their ids. */
    public record SourceRows(String source, JsonNode rows, boolean drafted) {}

    /**
     * @param values with this list's keys, and the id of the source row
     * @param wordings its name in each source
     * @param ids its id in each source
     * @param cellSources the source of each value, by its key
     * @param sources those that gave it values
     */
    public record Row(
            ObjectNode values,
            String source,
            boolean drafted,
            List<String> wordings,
            List<String> ids,
            Map<String, String> cellSources,
            Set<String> sources) {

        private Row(ObjectNode values, SourceRows first) {
            this(
                    values,
                    first.source(),
                    first.drafted(),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new HashMap<>(),
                    new HashSet<>());
        }

        private void take(ObjectNode more, String from) {
            more.forEachEntry(values::putIfAbsent);
            more.propertyNames().forEach(key -> cellSources.putIfAbsent(key, from));
            sources.add(from);
        }
    }

    public static Optional<CarriedList> of(FormField list) {
        Map<String, String> properties = list.properties();
        String from = properties.getOrDefault(FormField.FROM, "");
        if (list.type() != FieldType.LIST || !from.contains(".")) {
            return Optional.empty();
        }
        return Optional.of(new CarriedList(
                list,
                List.of(from.split(SEPARATOR)),
                Mode.valueOf(properties.getOrDefault(ROWS, "prefilled").toUpperCase(Locale.ROOT)),
                Optional.ofNullable(properties.get(EXCEPT)).map(HideCondition::parse)));
    }

    /** The carried text by which people recognise a row. */
    public Optional<FormField> name() {
        return RowNames.firstText(fields());
    }

    /** The fields that take a value from the source row. */
    public List<FormField> fields() {
        return FormField.flatten(list.children()).stream()
                .filter(it -> it.properties().containsKey(FormField.FROM))
                .toList();
    }

    /** The rows of all sources. A row that several of them have is one row, and the first source with a value wins. */
    public List<Row> rows(List<SourceRows> found) {
        List<Row> rows = new ArrayList<>();
        for (SourceRows source : found) {
            List<ObjectNode> converted = RowIds.rows(source.rows()).stream()
                    .filter(it -> except.filter(rule -> rule.hides(it, it.objectNode()))
                            .isEmpty())
                    .map(this::convert)
                    .filter(it -> !source.drafted() || !EmptyRow.is(fields(), it))
                    .toList();
            Map<Integer, Integer> known = match(converted, rows);
            for (int i = 0; i < converted.size(); i++) {
                Integer same = known.get(i);
                ObjectNode values = converted.get(i);
                Row row = same == null ? new Row(values.objectNode(), source) : rows.get(same);
                name().ifPresent(it -> row.wordings().add(values.path(it.key()).asString("")));
                row.ids().add(RowIds.of(values));
                if (same == null) {
                    rows.add(row);
                }
                if (source.drafted() == row.drafted()) {
                    row.take(values, source.source());
                }
            }
        }
        return rows;
    }

    /** Those of the {@link #rows} with which the list starts. */
    public List<ObjectNode> initialRows(List<Row> rows) {
        return rows.stream().filter(it -> isInitial(it, rows)).map(Row::values).toList();
    }

    /** Whether the list takes this one of the {@link #rows} without being asked. A list inside a group starts empty. */
    public boolean isInitial(Row row, List<Row> rows) {
        return mode != Mode.TICKED
                && list.path().equals(list.key())
                && !row.drafted()
                && row.source().equals(rows.get(0).source());
    }

    /** For each of the list's rows that is a carried one, the index of that. */
    public Map<Integer, Integer> match(List<ObjectNode> own, List<Row> carried) {
        return RowNames.match(
                name().orElse(null), own, carried.stream().map(Row::values).toList());
    }

    private ObjectNode convert(ObjectNode source) {
        ObjectNode row = source.objectNode();
        for (FormField field : fields()) {
            Stream.of(field.properties().getOrDefault(FormField.FROM, "").split(SEPARATOR))
                    .filter(source::hasNonNull)
                    .map(it -> fitting(field, source.get(it)))
                    .filter(it -> isAcceptable(field, it))
                    .findFirst()
                    .ifPresent(it -> row.set(field.key(), it.deepCopy()));
        }
        return source.has(RowIds.KEY) ? row.put(RowIds.KEY, RowIds.of(source)) : row;
    }

    /** A text that is too long is carried whole, so that its user decides what to cut. */
    private static boolean isAcceptable(FormField field, JsonNode value) {
        return (field.type().isText() && value.isString())
                || field.type().isContainer()
                || ValueCheck.of(field, value, FormDataValidator.Mode.DRAFT).error() == null;
    }

    /** Converts a date to its year if the field is a number, and a text to one line if the field has only one. */
    public static JsonNode fitting(FormField field, JsonNode answer) {
        Matcher day = DAY.matcher(answer.stringValue(""));
        if (field.type() == FieldType.NUMBER && day.matches()) {
            return JsonNodeFactory.instance.numberNode(Integer.parseInt(day.group(1)));
        }
        return field.type() == FieldType.TEXTFIELD && answer.isString()
                ? JsonNodeFactory.instance.stringNode(PlainText.withoutControls(answer.stringValue(), false))
                : answer;
    }
}
