package org.hito.form;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the fields of a list's row over the lines of a table. Required fields are always on a line. Optional ones fill
 * the room that is left, and the others are folded away below the row.
 *
 * @param lines never empty
 * @param isWide whether it needs the whole width of the page
 */
public record ListLayout(List<List<Column>> lines, List<FormField> folded, boolean isWide) {

    /** The width of a line. The style sheet has a class for each width that a column can have. */
    private static final int LINE = 26;

    /** How far required fields may crowd one line, and two, before they take another. */
    private static final List<Integer> CROWDED = List.of(28, 33);

    /** What a page has room for beside its side panel, in rows with and without buttons. */
    private static final int NARROW = 16;

    private static final int NARROW_FIXED = 20;

    /** A longer text has a line of its own. */
    private static final int SHORT_TEXT = 1000;

    /** A number up to this, such as a year or a percentage, needs little room. */
    private static final BigDecimal SMALL_NUMBER = BigDecimal.valueOf(9999);

    /** @param width the share of a line that it takes at least */
    public record Column(FormField field, int width) {}

    /** @param numbered whether the rows are numbered by their position, so that a field for it is left out */
    public static ListLayout of(FormField list, boolean numbered) {
        List<FormField> fields = new ArrayList<>();
        List<FormField> folded = new ArrayList<>();
        collect(list.children(), fields, folded);
        fields.removeIf(it -> numbered && it.isPosition());
        // Several choices take a whole line. They go last, so that they do not split the line of the others.
        List<Column> all = fields.stream()
                .map(it -> new Column(it, width(it, list)))
                .sorted(Comparator.comparing(it -> it.field.type().isMultipleChoice()))
                .toList();

        List<Column> shown = list.hasOwnRows() ? choose(all) : all;
        shown.forEach(it -> fields.remove(it.field));
        fields.addAll(folded);
        List<List<Column>> lines = shown.isEmpty() ? List.of(List.of()) : spread(shown);
        int narrow = list.hasOwnRows() ? NARROW : NARROW_FIXED;
        boolean wide = lines.stream()
                .anyMatch(line ->
                        line.size() > 1 && line.stream().mapToInt(Column::width).sum() > narrow);
        return new ListLayout(lines, List.copyOf(fields), wide);
    }

    /** The essential columns, and the first optional ones for as long as they need no further line. */
    private static List<Column> choose(List<Column> all) {
        Set<String> deciding = new HashSet<>();
        all.forEach(it -> it.field.hide().ifPresent(condition -> deciding.addAll(condition.reads())));
        List<Column> shown = new ArrayList<>(all);
        shown.removeIf(it -> !isEssential(it.field) && !deciding.contains(it.field.key()));
        int lines = Math.max(1, spread(shown).size());
        for (Column column : all) {
            List<Column> more = all.stream()
                    .filter(it -> it == column || shown.contains(it))
                    .toList();
            if (shown.isEmpty() || wrap(more, LINE).size() <= lines) {
                shown.clear();
                shown.addAll(more);
            } else if (column.width < LINE && !shown.contains(column)) {
                break;
            }
        }
        return shown;
    }

    /** The fields on the lines, in order. */
    public List<FormField> columns() {
        return lines.stream().flatMap(List::stream).map(Column::field).toList();
    }

    /** The fields that take a value, as the page shows them from left to right and then below the row. */
    public List<FormField> inputs() {
        return FormField.flatten(
                        Stream.concat(columns().stream(), folded.stream()).toList())
                .stream()
                .filter(it -> !it.type().isContainer() && !it.readonly() && it.type() != FieldType.FILES)
                .toList();
    }

    /** A plain group only structures the form's file, so its fields become columns. */
    private static void collect(List<FormField> fields, List<FormField> columns, List<FormField> folded) {
        for (FormField field : fields) {
            if (field.folded()) {
                folded.add(field);
            } else if (field.type() == FieldType.GROUP
                    && !field.hasKey()
                    && field.hide().isEmpty()) {
                collect(field.children(), columns, folded);
            } else if (field.type() != FieldType.SEPARATOR) {
                columns.add(field);
            }
        }
    }

    private static boolean isEssential(FormField field) {
        return field.required()
                || field.readonly()
                || field.money()
                || field.type() == FieldType.TEXT
                || field.type() == FieldType.CHECKBOX
                || field.hide().isPresent()
                || field.defaultValue().isPresent()
                || field.properties().containsKey(FormField.CONDITIONALLY_REQUIRED)
                || field.properties().containsKey(OptionalFields.PROMINENT)
                || field.children().stream().anyMatch(ListLayout::isEssential);
    }

    /** Makes the lines as even as their number allows. */
    private static List<List<Column>> spread(List<Column> columns) {
        int room = IntStream.range(0, CROWDED.size())
                .filter(it -> wrap(columns, CROWDED.get(it)).size() == it + 1)
                .map(CROWDED::get)
                .findFirst()
                .orElse(LINE);
        int count = wrap(columns, room).size();
        while (room > 1 && count > 1 && wrap(columns, room - 1).size() == count) {
            room--;
        }
        return wrap(columns, room);
    }

    private static List<List<Column>> wrap(List<Column> columns, int room) {
        List<List<Column>> lines = new ArrayList<>();
        int used = room;
        for (Column column : columns) {
            if (used + column.width > room || column.width == LINE) {
                lines.add(new ArrayList<>());
                used = 0;
            }
            lines.getLast().add(column);
            used += column.width == LINE ? room : column.width;
        }
        return lines;
    }

    private static int width(FormField field, FormField list) {
        int length = Objects.requireNonNullElse(field.validation().maxLength(), 0);
        return switch (field.type()) {
            case CHECKBOX -> 3;
            case NUMBER -> field.money() ? 4 : isSmall(field.validation().max()) ? 2 : 3;
            case DATE -> 4;
            case SELECT -> widthOfOptions(field.options());
            case RADIO -> hasRadioButtons(list) && !field.readonly() ? 10 : widthOfOptions(field.options());
            case TEXTFIELD ->
                widthOfText(length, RowNames.field(list).equals(Optional.of(field)) && !field.isReference());
            case TEXTAREA -> length <= SHORT_TEXT ? 7 : LINE;
            default -> LINE;
        };
    }

    private static boolean isSmall(@Nullable BigDecimal max) {
        return max != null && max.compareTo(SMALL_NUMBER) <= 0;
    }

    /** The name gets more room, because people find a row by it. */
    private static int widthOfText(int length, boolean isName) {
        if (isName) {
            return length <= 200 ? 7 : 10;
        }
        return length <= 80 ? 3 : length <= 200 ? 5 : 7;
    }

    /** In a list of given rows, the choice is the question, and takes one click. Elsewhere a drop-down list saves room. */
    static boolean hasRadioButtons(FormField list) {
        return !list.rowRule().addRemove();
    }

    /** Option values decide, so that the columns are the same in every language. */
    private static int widthOfOptions(List<FormOption> options) {
        int longest = options.stream().mapToInt(it -> it.value().length()).max().orElse(LINE);
        return longest <= 6 ? 3 : longest <= 12 ? 4 : 5;
    }
}
