package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NoValue;

/** A column whose cells name the options of a choice. It asks once about each doubtful word, for all rows that have it. */
record ChoiceColumn(MappedSheet sheet, int column, ChoiceWords words) {

    /** Further words are reported as errors of their rows. */
    private static final int MOST_QUESTIONS = 30;

    ChoiceWords answered() {
        return words.answeredBy(text -> sheet.answers().get(key(text)));
    }

    /** @param several whether a cell may list several options */
    Stream<Question> questions(boolean several) {
        Map<String, List<String>> doubtfulByCell = new HashMap<>();
        Map<String, String> texts = new LinkedHashMap<>();
        Map<String, List<Integer>> rows = new HashMap<>();
        for (Sheet.Line line : sheet.sheet().lines()) {
            if (!NoValue.is(line.typed(column))) {
                for (String text :
                        doubtfulByCell.computeIfAbsent(line.multiline(column), it -> doubtful(it, several))) {
                    texts.putIfAbsent(key(text), text);
                    rows.computeIfAbsent(key(text), _ -> new ArrayList<>()).add(line.number());
                }
            }
        }
        return texts.entrySet().stream()
                .limit(MOST_QUESTIONS)
                .map(it -> Question.of(
                                it.getKey(),
                                Message.of("import.question.word", it.getValue(), sheet.names(List.of(column))),
                                words.doubts(it.getValue()),
                                sheet.answers())
                        .inColumns(List.of(column))
                        .inRows(rows.getOrDefault(it.getKey(), List.of())));
    }

    private List<String> doubtful(String cell, boolean several) {
        return (several ? words.items(cell) : Stream.of(cell))
                .filter(it -> !words.doubts(it).isEmpty())
                .toList();
    }

    private String key(String text) {
        return sheet.answerKey(
                "word", Sheet.letter(column) + "." + NameNormaliser.of(text).replace(' ', '-'));
    }
}
