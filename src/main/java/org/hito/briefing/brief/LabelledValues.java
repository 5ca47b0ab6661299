package org.hito.briefing.brief;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Change;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * The content of a document submitted to a council, as labelled text values, for listing what changed since its
 * previous submission. Table rows are matched by name, so an inserted row does not make the others appear changed.
 */
final class LabelledValues {

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    void add(String label, @Nullable String value) {
        add(label, Stream.ofNullable(value).toList());
    }

    void addRow(String table, String name, String... cells) {
        add(join(table, name), Stream.concat(Stream.of(name), Stream.of(cells)).toList());
    }

    void addAnswers(String parent, List<FormValue> answers) {
        for (FormValue answer : answers) {
            String label = join(parent, answer.label());
            switch (answer.kind()) {
                case SECTION -> addAnswers(label, answer.inside());
                case TABLE -> answer.rows().forEach(row -> addCells(label, row));
                default -> add(label, answer.line());
            }
        }
    }

    private void addCells(String table, List<FormValue> row) {
        List<FormValue> cells = row.stream().filter(it -> !it.empty()).toList();
        if (!cells.isEmpty()) {
            add(
                    join(table, cells.get(0).line()),
                    cells.stream().map(it -> it.label() + ": " + it.line()).toList());
        }
    }

    private void add(String label, List<String> parts) {
        String unique = label;
        for (int repeat = 2; values.containsKey(unique); repeat++) {
            unique = label + " (" + repeat + ")";
        }
        values.put(unique, parts.stream().filter(it -> !it.isBlank()).toList());
    }

    List<Change> changesSince(LabelledValues earlier) {
        return Stream.concat(values.keySet().stream(), earlier.values.keySet().stream())
                .distinct()
                .map(label -> new Change(label, earlier.missingFrom(this, label), missingFrom(earlier, label)))
                .filter(it -> !it.before().equals(it.after()))
                .toList();
    }

    private String missingFrom(LabelledValues other, String label) {
        List<String> parts = new ArrayList<>(values.getOrDefault(label, List.of()));
        other.values.getOrDefault(label, List.of()).forEach(parts::remove);
        return String.join("\n", parts);
    }

    private static String join(String parent, String label) {
        return label.isEmpty() ? parent : parent + " › " + label;
    }
}
