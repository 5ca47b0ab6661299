package org.hito.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Distributes the fields of a list's row over the lines of a table. Required fields are always on a line. Optional ones fill
 * the room that is left, and the others are folded away below the row.
 *
 * @param lines never empty
 */
public record ListLayout(List<List<FormField>> lines, List<FormField> folded) {

    /** The width of a line, in the units of {@link #width}. */
    private static final int LINE = 26;

    /** A longer text has a line of its own. */
    private static final int SHORT_TEXT = 1000;

    /** @param numbered whether the rows are numbered by their position, so that a field for it is left out */
    public static ListLayout of(FormField list, boolean numbered) {
        List<FormField> fields = new ArrayList<>();
        List<FormField> folded = new ArrayList<>();
        collect(list.children(), fields, folded);
        fields.removeIf(it -> numbered && it.isPosition());

        Set<String> deciding = new HashSet<>();
        fields.forEach(it -> it.hide().ifPresent(condition -> deciding.addAll(condition.reads())));
        List<FormField> shown = new ArrayList<>(fields);
        shown.removeIf(it -> !isEssential(it) && !deciding.contains(it.key()));
        int lines = Math.max(1, wrap(shown).size());
        for (FormField field : fields) {
            List<FormField> wider = fields.stream()
                    .filter(it -> it == field || shown.contains(it))
                    .toList();
            if (!shown.contains(field)
                    && (shown.isEmpty() || isShort(field) && wrap(wider).size() <= lines)) {
                shown.clear();
                shown.addAll(wider);
            }
        }
        fields.removeAll(shown);
        fields.addAll(folded);
        return new ListLayout(shown.isEmpty() ? List.of(List.of()) : wrap(shown), List.copyOf(fields));
    }

    /** The fields that take a value, as the page shows them from left to right and then below the row. */
    public List<FormField> inputs() {
        return FormField.flatten(Stream.concat(lines.stream().flatMap(List::stream), folded.stream())
                        .toList())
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
                || field.defaultValue().isPresent()
                || field.properties().containsKey(FormField.CONDITIONALLY_REQUIRED)
                || field.properties().containsKey(OptionalFields.PROMINENT)
                || field.children().stream().anyMatch(ListLayout::isEssential);
    }

    private static boolean isShort(FormField field) {
        return width(field) < LINE;
    }

    /** Keeps the order of the fields. Short fields that need several lines are spread evenly. */
    private static List<List<FormField>> wrap(List<FormField> fields) {
        List<List<FormField>> lines = wrap(fields, LINE);
        for (int room = LINE - 1;
                room > 0 && lines.size() > 1 && wrap(fields, room).size() == lines.size();
                room--) {
            lines = wrap(fields, room);
        }
        return lines;
    }

    private static List<List<FormField>> wrap(List<FormField> fields, int room) {
        List<List<FormField>> lines = new ArrayList<>();
        int used = room;
        for (FormField field : fields) {
            if (used + width(field) > room) {
                lines.add(new ArrayList<>());
                used = 0;
            }
            lines.get(lines.size() - 1).add(field);
            used += width(field);
        }
        return lines;
    }

    /** The share of a line that a field takes at least. The style sheet has a class for each. */
    static int width(FormField field) {
        int length = Objects.requireNonNullElse(field.validation().maxLength(), 0);
        return switch (field.type()) {
            case CHECKBOX -> 2;
            case NUMBER -> field.money() ? 4 : 2;
            case DATE -> 3;
            case SELECT, RADIO -> widthOfOptions(field.options());
            case TEXTFIELD -> length <= 80 ? 3 : length <= 160 ? 5 : 6;
            case TEXTAREA -> length <= SHORT_TEXT ? 7 : LINE;
            default -> LINE;
        };
    }

    /** Option values decide, so that the columns are the same in every language. */
    private static int widthOfOptions(List<FormOption> options) {
        int longest = options.stream().mapToInt(it -> it.value().length()).max().orElse(LINE);
        return longest <= 9 ? 3 : 4;
    }
}
