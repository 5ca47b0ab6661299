package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.spreadsheet.table.Sheet;

/**
 * Builds the question that asks the user which of several spreadsheet columns holds a field ({@link ColumnChoice}), and
 * applies the answer to the column mapping.
 */
final class ColumnQuestion {

    static final String KEY = "columnFor.";

    private static final int EXAMPLES = 2;
    private static final int SAMPLE = 200;

    private final String key;
    private final String field;
    private final Sheet sheet;
    private final List<Integer> proposed;
    private final Map<String, List<Integer>> candidates = new LinkedHashMap<>();
    private boolean open;

    /** Drops the candidates that are empty or that repeat another, because choosing them would add nothing. */
    ColumnQuestion(ColumnChoice choice, Sheet sheet, List<String> proposal, String keyPrefix) {
        this.key = KEY + keyPrefix + choice.field();
        this.field = choice.field();
        this.sheet = sheet;
        this.proposed = columnsOfField(proposal);
        List<List<Integer>> kept = new ArrayList<>();
        choice.candidates().stream().filter(proposed::equals).limit(1).forEach(kept::add);
        for (List<Integer> columns : choice.candidates()) {
            if (!examples(columns).isEmpty() && kept.stream().noneMatch(it -> sameCells(it, columns))) {
                kept.add(columns);
            }
        }
        kept.sort(Comparator.comparing(it -> it.get(0)));
        kept.forEach(it -> candidates.put(it.stream().map(Sheet::letter).collect(Collectors.joining("-")), it));
    }

    /** @param fields the field key of each column, empty for an unused one */
    void apply(Answers answers, List<String> fields) {
        String answer = answers.values().getOrDefault(key, "").toUpperCase(Locale.ROOT);
        if (answer.isEmpty()) {
            open = candidates.size() > 1
                    && answers.columns().isEmpty()
                    && columnsOfField(fields).equals(proposed);
        } else if (!answer.equals(ColumnChoice.ASSIGNED)) {
            List<Integer> chosen = candidates.get(answer);
            if (chosen == null) {
                throw Answers.invalid(key, answer, candidates.keySet().stream());
            }
            columnsOfField(fields).forEach(it -> fields.set(it, ""));
            chosen.forEach(it -> fields.set(it, field));
        }
    }

    String key() {
        return key;
    }

    boolean open() {
        return open;
    }

    Question question(MappedSheet mapped) {
        Message label = mapped.target().field(field).orElseThrow().label();
        List<Integer> all =
                candidates.values().stream().flatMap(List::stream).distinct().toList();

        return new Question(
                        key,
                        Message.of("import.question.column", label),
                        candidates.entrySet().stream()
                                .map(it -> new Question.Option(it.getKey(), describe(mapped, it.getValue())))
                                .toList(),
                        null)
                .inColumns(all);
    }

    private Message describe(MappedSheet mapped, List<Integer> columns) {
        List<String> examples = examples(columns);
        return examples.isEmpty()
                ? Message.text(mapped.names(columns))
                : Message.of("import.question.column.option", mapped.names(columns), String.join(" · ", examples));
    }

    private List<String> examples(List<Integer> columns) {
        return sheet.lines().stream()
                .map(it -> text(it, columns))
                .filter(it -> !it.isEmpty())
                .limit(SAMPLE)
                .map(ColumnGroup::shorten)
                .distinct()
                .limit(EXAMPLES)
                .toList();
    }

    private boolean sameCells(List<Integer> some, List<Integer> others) {
        return sheet.lines().stream().allMatch(it -> text(it, some).equalsIgnoreCase(text(it, others)));
    }

    private static String text(Sheet.Line line, List<Integer> columns) {
        return columns.size() == 1
                ? line.cell(columns.get(0))
                : columns.stream()
                        .map(line::cell)
                        .collect(Collectors.joining(" "))
                        .strip();
    }

    private List<Integer> columnsOfField(List<String> fields) {
        return IntStream.range(0, fields.size())
                .filter(it -> fields.get(it).equals(field))
                .boxed()
                .toList();
    }
}
