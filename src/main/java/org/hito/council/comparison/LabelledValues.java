package org.hito.council.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.council.item.FrozenText;
import org.hito.form.FormValue;
import org.hito.form.RenamedRows;
import org.jspecify.annotations.Nullable;

/**
 * The content of a document submitted to a council, as labelled text values, for listing what changed since its
 * previous submission. Table rows are matched by name, so an inserted row does not make the others appear changed.
 */
public final class LabelledValues {

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    /** The numeric answers and the amounts of money among the values, under the same labels. */
    private final Map<String, List<String>> figures = new LinkedHashMap<>();

    /** The labels of the values, by the label that they share before they are numbered. */
    private final Map<String, List<String>> namesakes = new LinkedHashMap<>();

    public void add(String label, @Nullable String value) {
        add(label, Stream.ofNullable(value).toList());
    }

    public void addRow(String table, String name, String... cells) {
        addRenamedRow(table, name, name, Arrays.asList(cells));
    }

    /** Adds a row of the earlier document, to be compared with the row that has the later name. */
    public void addRenamedRow(String table, String name, String laterName, List<String> cells) {
        add(
                join(table, laterName),
                Stream.concat(Stream.of(name), cells.stream()).toList());
    }

    public void addAnswers(String parent, List<FormValue> answers) {
        addAnswers(parent, answers, RenamedRows.NONE);
    }

    /** Adds answers of the earlier document. A renamed row is compared with the row that has its later name. */
    public void addAnswers(String parent, List<FormValue> answers, RenamedRows renamed) {
        for (FormValue answer : answers) {
            String label = answer.label().equals(parent) ? parent : join(parent, answer.label());
            switch (answer.kind()) {
                case SECTION -> addAnswers(label, answer.inside(), renamed);
                case TABLE -> answer.rows().forEach(row -> addCells(label, row, renamed));
                default -> add(label, List.of(answer.line()), figures(answer));
            }
        }
    }

    private void addCells(String table, List<FormValue> row, RenamedRows renamed) {
        List<FormValue> cells = row.stream().filter(it -> !it.empty()).toList();
        if (!cells.isEmpty()) {
            add(
                    join(
                            table,
                            renamed.laterName(cells.get(0).path(), cells.get(0).line())),
                    cells.stream()
                            .map(it -> it.label() + (it.label().endsWith("?") ? " " : ": ") + it.line())
                            .toList(),
                    cells.stream().flatMap(cell -> figures(cell).map(it -> it + " (" + cell.label() + ")")));
        }
    }

    /** The currency that is chosen beside an amount is part of that amount. */
    private static Stream<String> figures(FormValue answer) {
        String text = answer.line();
        return answer.kind() == FormValue.Kind.NUMBER || answer.path().endsWith("currency")
                ? Stream.of(text)
                : FrozenText.amounts(text).stream();
    }

    public void add(String label, List<String> parts) {
        add(label, parts, parts.stream().flatMap(it -> FrozenText.amounts(it).stream()));
    }

    private void add(String label, List<String> parts, Stream<String> numbers) {
        String unique = label;
        for (int repeat = 2; values.containsKey(unique); repeat++) {
            unique = label + " (" + repeat + ")";
        }
        namesakes.computeIfAbsent(label, it -> new ArrayList<>()).add(unique);
        values.put(unique, parts.stream().filter(it -> !it.isBlank()).toList());
        figures.put(unique, numbers.toList());
    }

    public List<ValueDifference> changesSince(LabelledValues earlier) {
        return changes(earlier.alignedWith(this), values);
    }

    /**
     * Renumbers rows that share a name, such as the connections of one component. An unchanged row takes its later label, so
     * that removing the first does not make the others appear changed.
     */
    private Map<String, List<String>> alignedWith(LabelledValues later) {
        Map<String, List<String>> aligned = new LinkedHashMap<>();
        namesakes.forEach((name, labels) -> {
            List<String> free = new ArrayList<>(later.namesakes.getOrDefault(name, List.of()));
            free.addAll(labels.subList(Math.min(free.size(), labels.size()), labels.size()));
            List<List<String>> changed = new ArrayList<>();
            for (String label : labels) {
                List<String> row = values.getOrDefault(label, List.of());
                free.stream()
                        .filter(it -> row.equals(later.values.get(it)))
                        .findFirst()
                        .ifPresentOrElse(
                                same -> {
                                    free.remove(same);
                                    aligned.put(same, row);
                                },
                                () -> changed.add(row));
            }
            changed.forEach(row -> aligned.put(free.remove(0), row));
        });
        return aligned;
    }

    public List<ValueDifference> figuresChangedSince(LabelledValues earlier) {
        return changes(earlier.figures, figures);
    }

    private static List<ValueDifference> changes(Map<String, List<String>> before, Map<String, List<String>> after) {
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .distinct()
                .map(label -> new ValueDifference(label, onlyIn(before, after, label), onlyIn(after, before, label)))
                .filter(it -> !it.before().equals(it.after()))
                .toList();
    }

    private static String onlyIn(Map<String, List<String>> one, Map<String, List<String>> other, String label) {
        List<String> parts = new ArrayList<>(one.getOrDefault(label, List.of()));
        other.getOrDefault(label, List.of()).forEach(parts::remove);
        return String.join("\n", parts);
    }

    private static String join(String parent, String label) {
        return label.isEmpty() || parent.isEmpty() ? parent + label : parent + " › " + label;
    }
}
