package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.PasteSource;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;

/** Assigns the columns of a paste to the fields of a list, and reports the others. Columns count from 0. */
final class PastedColumns {

    private final ListRows rows;
    private final Sheet sheet;
    private final PasteReport report;
    private final Set<FormField> proposed = new HashSet<>();

    PastedColumns(ListRows rows, Sheet sheet, PasteReport report) {
        this.rows = rows;
        this.sheet = sheet;
        this.report = report;
    }

    /**
     * @param order the fields of the columns if there are no headings
     * @param chosen the key that the user has chosen for each column, or none
     */
    Map<FormField, Integer> assign(HeadingMatcher headings, List<FormField> order, List<String> chosen) {
        Map<FormField, Integer> columns =
                !chosen.isEmpty() ? byChoice(chosen) : sheet.headingRow() == 0 ? byOrder(order) : byHeading(headings);
        List<Integer> numbering = columns.entrySet().stream()
                .filter(it -> it.getKey().isPosition())
                .map(Map.Entry::getValue)
                .toList();
        columns.entrySet()
                .removeIf(it -> !hasData(it.getValue()) || !(rows.isWritable(it.getKey()) || rows.isName(it.getKey())));
        List<Integer> unused = IntStream.range(0, sheet.header().size())
                .filter(it -> hasData(it) && !columns.containsValue(it))
                .filter(it -> !((it == 0 || numbering.contains(it)) && countsRows(it)))
                .boxed()
                .toList();
        columns.forEach((field, column) -> {
            if (proposed.contains(field)) {
                report.add("paste.proposed", names(List.of(column)), field.label());
            }
        });
        if (!unused.isEmpty()) {
            report.add("import.warning.UNUSED_COLUMN", names(unused));
        }
        return columns;
    }

    /** Every column that has data, for the user to check. */
    List<PasteSource.Column> describe(Map<FormField, Integer> assigned) {
        Map<Integer, String> keys = new HashMap<>();
        assigned.forEach((field, column) -> keys.put(column, field.key()));
        return IntStream.range(0, sheet.header().size())
                .mapToObj(
                        it -> new PasteSource.Column(hasData(it) ? names(List.of(it)) : "", keys.getOrDefault(it, "")))
                .toList();
    }

    private Map<FormField, Integer> byChoice(List<String> keys) {
        Map<FormField, Integer> columns = new LinkedHashMap<>();
        rows.fields().stream()
                .filter(it -> keys.contains(it.key()))
                .forEach(it -> columns.put(it, keys.indexOf(it.key())));
        return columns;
    }

    /** Whether most of its cells are names that the list has. */
    private boolean holdsNames(int column) {
        return sheet.column(column).stream()
                                .filter(it -> rows.hasName(it.text()))
                                .count()
                        * 2
                > sheet.lines().size();
    }

    private Map<FormField, Integer> byOrder(List<FormField> order) {
        List<FormField> fields = new ArrayList<>(order);
        int first = startsWithNumbering(order) ? 1 : 0;
        if (holdsNames(first)) {
            rows.name().filter(FormField::readonly).ifPresent(it -> fields.add(0, it));
        }
        Map<FormField, Integer> columns = new LinkedHashMap<>();
        for (int i = 0; i < fields.size() && first + i < sheet.header().size(); i++) {
            columns.put(fields.get(i), first + i);
        }
        return columns;
    }

    /** Whether the first column numbers the rows, where the list expects no number. */
    private boolean startsWithNumbering(List<FormField> order) {
        if (sheet.header().size() < 2 || order.isEmpty()) {
            return false;
        }
        FormField first = order.get(0);
        boolean takesNumbers = first.type() == FieldType.NUMBER
                || first.type() == FieldType.CHECKBOX
                || first.options().stream()
                        .anyMatch(it -> it.value().equals("1") || it.label().equals("1"));
        boolean ranks = rows.hasPosition()
                && rows.isName(first)
                && sheet.column(0).stream().allMatch(it -> it.text().matches("\\d{1,3}"));
        return !takesNumbers && (ranks || countsRows(0));
    }

    /** Of several columns for one field, the closest heading wins. A tie is not guessed, but of proposals the first is shown. */
    private Map<FormField, Integer> byHeading(HeadingMatcher headings) {
        Map<HeadingMatcher.Match, List<Integer>> candidates = new LinkedHashMap<>();
        for (int column = 0; column < sheet.header().size(); column++) {
            Optional<HeadingMatcher.Match> match = headings.match(sheet.header().get(column), sheet.header());
            if (match.isPresent() && hasData(column)) {
                candidates.computeIfAbsent(match.get(), it -> new ArrayList<>()).add(column);
            }
        }
        Map<FormField, HeadingMatcher.Match> closest = new LinkedHashMap<>();
        candidates.keySet().stream()
                .sorted(Comparator.comparing(HeadingMatcher.Match::closeness))
                .forEach(it -> closest.putIfAbsent(it.field(), it));
        Map<FormField, Integer> columns = new LinkedHashMap<>();
        closest.forEach((field, match) -> {
            List<Integer> found = candidates.getOrDefault(match, List.of());
            if (match.closeness().isProposal()) {
                columns.put(field, found.get(0));
                proposed.add(field);
            } else if (found.size() == 1) {
                columns.put(field, found.get(0));
            } else if (rows.isName(field)) {
                throw new BadInput("problem.paste-names", field.label(), names(found));
            }
        });
        rows.name()
                .filter(it -> !columns.containsKey(it)
                        || (proposed.contains(it) && !holdsNames(Objects.requireNonNull(columns.get(it)))))
                .ifPresent(name -> IntStream.range(0, sheet.header().size())
                        .filter(it -> !columns.containsValue(it) && holdsNames(it))
                        .findFirst()
                        .ifPresent(it -> columns.put(name, it)));
        return columns;
    }

    private boolean hasData(int column) {
        return sheet.column(column).stream().anyMatch(it -> !it.blank());
    }

    private boolean countsRows(int column) {
        List<Cell> cells = sheet.column(column);
        return IntStream.range(0, cells.size())
                .allMatch(it -> cells.get(it).text().matches("0?" + (it + 1) + "[.)]?"));
    }

    /** A column without a heading is named by its letter and its first value. */
    private String names(List<Integer> columns) {
        return columns.stream()
                .map(column -> {
                    String heading = sheet.header().get(column);
                    String example = sheet.column(column).stream()
                            .filter(it -> !it.blank())
                            .findFirst()
                            .orElse(Cell.EMPTY)
                            .text();
                    return (heading.isEmpty() ? report.quote(example) : heading) + " (" + Sheet.letter(column) + ")";
                })
                .collect(Collectors.joining(", "));
    }
}
