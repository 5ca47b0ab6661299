package org.hito.bench.data;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates new values for unique columns when rows are copied to make large benchmark data. It handles those that hold
 * no id: references, numbers of minutes and tax ids.
 */
final class Distinct {

    private static final Pattern NUMBERED = Pattern.compile("(.*?)(\\d{3,18})");

    private final List<Line> lines;
    private final Map<Table, Map<Integer, Long>> spans = new HashMap<>();

    /** By id: the JSON fragment of each changed value, and its new value. */
    private final Map<String, Map<String, Part>> changed = new HashMap<>();

    /** @param lines the rows to copy */
    Distinct(List<Line> lines) {
        this.lines = lines;
    }

    /** A value that is unique on its own also identifies its row elsewhere, so it is replaced wherever it occurs. */
    Map<String, Part> words() {
        Map<String, Part> words = new HashMap<>();
        for (Line line : lines) {
            for (List<Integer> index : line.table().unique()) {
                int place = index.get(0);
                String value = line.cells()[place];
                if (index.size() == 1
                        && line.table().columns().get(place).isText()
                        && !value.equals(Line.NULL)
                        && !Line.ID.matcher(value).find()) {
                    words.put(value, other(line, place));
                }
            }
        }
        return words;
    }

    /** Returns the cells of this row that must change, by column index. */
    Map<Integer, Part> of(Line line, Words words) {
        Map<Integer, Part> others = new HashMap<>();
        for (List<Integer> index : line.table().unique()) {
            boolean free = index.stream()
                    .anyMatch(it -> others.containsKey(it)
                            || line.cells()[it].equals(Line.NULL)
                            || words.in(line.cells()[it]).changes());
            if (!free) {
                int place = index.stream()
                        .filter(it -> canChange(line.table().columns().get(it)))
                        .reduce((first, second) -> second)
                        .orElseThrow(() -> new IllegalStateException(
                                "Nothing in %s can be another one in a copy: add its table to DependentRows.SHARED"
                                        .formatted(line.table().name())));
                Part other = other(line, place);
                others.put(place, other);
                String said =
                        "\"%s\":%s".formatted(line.table().columns().get(place).name(), line.cells()[place]);
                line.key()
                        .forEach(it -> changed.computeIfAbsent(it, id -> new HashMap<>())
                                .put(said, other));
            }
        }
        return others;
    }

    /** Returns the audit log's JSON for a changed row, with the row's new number. */
    Text told(String json, Words words) {
        List<Part> parts = new ArrayList<>();
        int from = 0;
        for (String id : Line.ids(json)) {
            for (Map.Entry<String, Part> change :
                    changed.getOrDefault(id, Map.of()).entrySet()) {
                int at = json.indexOf(change.getKey(), from);
                if (at >= 0) {
                    int value = json.indexOf(':', at) + 1;
                    parts.addAll(words.in(json.substring(from, value)).parts());
                    parts.add(change.getValue());
                    from = at + change.getKey().length();
                }
            }
        }
        parts.addAll(words.in(json.substring(from)).parts());
        return Text.of(parts);
    }

    private static boolean canChange(Table.Column column) {
        return column.isNumber() || column.isBinary() || column.isText();
    }

    private Part other(Line line, int place) {
        String value = line.cells()[place];
        Table.Column column = line.table().columns().get(place);
        if (column.isBinary()) {
            return new Part.Tail(value.substring(0, value.length() - 8));
        }
        Matcher numbered = NUMBERED.matcher(value);
        if (column.isNumber()) {
            return new Part.Number("", Long.parseLong(value), 0, span(line.table(), place));
        }
        return numbered.matches()
                ? new Part.Number(
                        numbered.group(1),
                        Long.parseLong(numbered.group(2)),
                        numbered.group(2).length(),
                        span(line.table(), place))
                : new Part.Name(value);
    }

    /** The size of the range from the first to the last number in a column. */
    private long span(Table table, int place) {
        return spans.computeIfAbsent(table, it -> new HashMap<>()).computeIfAbsent(place, column -> {
            List<Long> numbers = new ArrayList<>();
            for (Line line : lines) {
                Matcher numbered = line.table() == table
                        ? Pattern.compile(".*?(\\d{1,18})").matcher(line.cells()[column])
                        : null;
                if (numbered != null && numbered.matches()) {
                    numbers.add(Long.parseLong(numbered.group(1)));
                }
            }
            return numbers.stream().mapToLong(it -> it).max().orElse(0)
                    - numbers.stream().mapToLong(it -> it).min().orElse(0)
                    + 1;
        });
    }
}
