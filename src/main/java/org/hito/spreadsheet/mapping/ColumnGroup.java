package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * A group of spreadsheet columns on the page where the user maps columns to import fields. Long runs, such as 110
 * months or the empty columns of a contact export, are shown collapsed.
 *
 * @param foldedAs the title under which the columns are collapsed; null for those that are always shown
 */
public record ColumnGroup(@Nullable Message foldedAs, List<Column> columns) {

    static final int MAX_LISTED = 4;
    private static final int MAX_EXAMPLES = 3;
    private static final int MAX_TEXT = 60;

    /**
     * @param key of the answer that assigns its field
     * @param field its key; empty for an unused column
     */
    public record Column(String key, String letter, String heading, List<String> examples, String field) {}

    public static List<ColumnGroup> of(MappedSheet mapped) {
        Map<Optional<Message>, List<Column>> groups = new LinkedHashMap<>();
        for (int index = 0; index < mapped.sheet().header().size(); index++) {
            Column column = column(mapped, index);
            if (!column.heading().isEmpty() || !column.examples().isEmpty()) {
                groups.computeIfAbsent(title(mapped, mapped.field(index), column), it -> new ArrayList<>())
                        .add(column);
            }
        }
        return groups.entrySet().stream()
                .sorted(Comparator.comparing(it -> it.getKey().isPresent()))
                .map(it -> new ColumnGroup(it.getKey().orElse(null), it.getValue()))
                .toList();
    }

    private static Optional<Message> title(MappedSheet mapped, @Nullable ImportField field, Column column) {
        if (field == null) {
            return column.examples().isEmpty() ? Optional.of(Message.of("import.columns.empty")) : Optional.empty();
        }
        List<Integer> all = mapped.columns(field.key());
        return field.repeatable() && all.size() > MAX_LISTED
                ? Optional.of(Message.of("import.columns.group", field.label(), mapped.span(all)))
                : Optional.empty();
    }

    private static Column column(MappedSheet mapped, int index) {
        ImportField field = mapped.field(index);
        List<String> examples = mapped.sheet().lines().stream()
                .map(it -> it.typed(index))
                .filter(it -> !it.blank())
                .map(it -> shorten(it.text()))
                .distinct()
                .limit(MAX_EXAMPLES)
                .toList();
        return new Column(
                mapped.columnKey(index),
                Sheet.letter(index),
                shorten(mapped.sheet().header().get(index)),
                examples,
                field == null ? "" : field.key());
    }

    static String shorten(String text) {
        return text.codePointCount(0, text.length()) > MAX_TEXT
                ? text.substring(0, text.offsetByCodePoints(0, MAX_TEXT)) + "…"
                : text;
    }
}
