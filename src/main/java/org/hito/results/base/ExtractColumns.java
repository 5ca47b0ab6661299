package org.hito.results.base;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which column of an uploaded mercantile register extract holds each field, and asks the user if several candidates
 * have different values.
 */
final class ExtractColumns {

    static final String KEY = "columnFor.";

    private final Map<ExtractColumn, ExtractColumnCandidate> chosen = new EnumMap<>(ExtractColumn.class);
    private final List<ExtractColumnCandidate> taxIds = new ArrayList<>();
    private final List<Question> questions = new ArrayList<>();

    ExtractColumns(ExtractFile file, Answers answers) {
        for (ExtractColumn field : ExtractColumn.values()) {
            List<ExtractColumnCandidate> all = file.candidates(field);
            if (!all.isEmpty()) {
                choose(field, all, answers);
            }
        }
    }

    private void choose(ExtractColumn field, List<ExtractColumnCandidate> all, Answers answers) {
        ExtractColumnCandidate first = all.get(0);
        List<ExtractColumnCandidate> distinct =
                all.stream().filter(ExtractColumnCandidate::differs).toList();
        List<ExtractColumnCandidate> completing = distinct.stream()
                .filter(it -> first.hasValues() && !it.equals(first) && it.completes())
                .toList();
        List<ExtractColumnCandidate> rivals =
                distinct.stream().filter(it -> !completing.contains(it)).toList();
        ExtractColumnCandidate proposed = rivals.isEmpty() ? first : rivals.get(0);
        String key = KEY + field.name();
        String answer = answers.values().getOrDefault(key, "").toUpperCase(Locale.ROOT);
        ExtractColumnCandidate column = answer.isEmpty() ? proposed : byLetter(all, key, answer);
        chosen.put(field, column);
        if (field == ExtractColumn.NIT) {
            taxIds.add(column);
            if (column.equals(first)) {
                taxIds.addAll(completing);
            }
        }
        if (rivals.size() > 1 || (proposed.guessed() && proposed.hasValues())) {
            questions.add(question(field, rivals, answer.isEmpty() ? null : answer));
        }
    }

    private static ExtractColumnCandidate byLetter(List<ExtractColumnCandidate> all, String key, String letter) {
        return all.stream()
                .filter(it -> it.letter().equals(letter))
                .findFirst()
                .orElseThrow(() -> Answers.invalid(key, letter, all.stream().map(ExtractColumnCandidate::letter)));
    }

    private static Question question(
            ExtractColumn field, List<ExtractColumnCandidate> rivals, @Nullable String answer) {
        Message label = Message.of("base.field." + field.name());

        return new Question(
                        KEY + field.name(),
                        Message.of("base.question.column", label),
                        rivals.stream()
                                .map(it -> new Question.Option(
                                        it.letter(),
                                        Message.of("base.question.column.option", it.name(), it.example())))
                                .toList(),
                        answer)
                .inColumns(rivals.stream().map(ExtractColumnCandidate::index).toList());
    }

    Optional<ExtractColumnCandidate> find(ExtractColumn field) {
        return Optional.ofNullable(chosen.get(field));
    }

    /** The column of the tax id, followed by those that fill its gaps. */
    List<ExtractColumnCandidate> taxIds() {
        return taxIds;
    }

    List<Question> questions() {
        return questions;
    }
}
