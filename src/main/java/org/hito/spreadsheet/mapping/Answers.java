package org.hito.spreadsheet.mapping;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * The user's answers to the questions about an uploaded file. A key such as {@code decimal} applies to the whole file,
 * {@code decimal.C} to one column, and {@code decimal.2.C} to a column of the second of several sheets.
 */
public record Answers(Map<String, String> values) {

    public static final Answers NONE = new Answers(Map.of());

    public static final String SHEET = "sheet";
    public static final String HEADING_ROW = "headingRow";
    public static final String BLOCK = "block";
    public static final String DECIMAL = "decimal";
    public static final String DATE_ORDER = "dateOrder";
    public static final String PERIOD_KIND = "periodKind";
    private static final String COLUMNS = "columns";

    public Answers {
        values = Map.copyOf(values);
    }

    /** A null value changes nothing. */
    public Answers with(String key, @Nullable Object value) {
        return value == null ? this : with(new Answers(Map.of(key, value.toString())));
    }

    public Answers with(Answers newer) {
        Map<String, String> all = new HashMap<>(values);
        all.putAll(newer.values);
        return new Answers(all);
    }

    /** @param fields the field of each column from the left, null for an unused one. A null list changes nothing */
    public Answers withColumns(@Nullable List<? extends @Nullable Object> fields) {
        return fields == null
                ? this
                : with(
                        COLUMNS,
                        fields.stream().map(it -> Objects.toString(it, "")).collect(Collectors.joining(",")));
    }

    /** The field key of each column from the left, empty for an unused one. */
    public Optional<List<String>> columns() {
        return Optional.ofNullable(get(COLUMNS)).map(it -> List.of(it.split(",", -1)));
    }

    public Answers only(Predicate<String> keys) {
        Map<String, String> kept = new HashMap<>(values);
        kept.keySet().removeIf(keys.negate());
        return new Answers(kept);
    }

    /** The answers that select sheets, their heading row and their block. */
    public Answers aboutSheets() {
        return only(key -> key.startsWith(SHEET) || key.equals(HEADING_ROW) || key.equals(BLOCK));
    }

    public @Nullable String get(String key) {
        return values.get(key);
    }

    public <E extends Enum<E>> @Nullable E get(String key, Class<E> type) {
        String value = values.getOrDefault(key, "");
        if (value.isEmpty()) {
            return null;
        }
        List<E> constants = List.of(type.getEnumConstants());
        return constants.stream()
                .filter(it -> it.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> invalid(key, value, constants.stream().map(Enum::name)));
    }

    /** Zero if the user says that there are no headings, and null if she has not said. */
    public @Nullable Integer headingRow() {
        String value = values.getOrDefault(HEADING_ROW, "").strip();
        if (!value.matches("[0-9]{0,7}")) {
            throw new BadInput("problem.import-heading-row");
        }
        return value.isEmpty() ? null : Integer.valueOf(value);
    }

    /** The error for an answer that is not one of the allowed ones. */
    public static BadInput invalid(String key, String value, Stream<String> allowed) {
        return new BadInput("problem.import-answer", key, value, allowed.collect(Collectors.joining(", ")));
    }
}
