package org.hito.form;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** How a paste or a file was read, so that the user can have it read in another way. */
public record PasteSource(List<Column> columns, List<PasteQuestion> questions) {

    /**
     * Something that the paste does not settle. No row is taken while it is open.
     *
     * @param options the label of each value
     * @param answer empty while it is open
     */
    public record PasteQuestion(String key, String text, Map<String, String> options, String answer) {}

    public List<PasteQuestion> openQuestions() {
        return questions.stream().filter(it -> it.answer.isEmpty()).toList();
    }

    /** Empty if that question was not asked, or is open. */
    public String answer(String key) {
        return questions.stream()
                .filter(it -> it.key.equals(key))
                .map(PasteQuestion::answer)
                .findFirst()
                .orElse("");
    }

    public List<PasteQuestion> answeredQuestions() {
        return questions.stream().filter(it -> !it.answer.isEmpty()).toList();
    }

    /**
     * @param name empty if it has no data
     * @param key of its field; empty if it was not used
     */
    public record Column(String name, String key) {}

    /** The key of each column, separated by commas. */
    public String columnKeys() {
        return columns.stream().map(Column::key).collect(Collectors.joining(","));
    }

    public boolean hasUnusedColumns() {
        return columns.stream().anyMatch(it -> !it.name.isEmpty() && it.key.isEmpty());
    }
}
