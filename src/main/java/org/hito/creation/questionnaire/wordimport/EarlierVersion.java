package org.hito.creation.questionnaire.wordimport;

import static org.hito.platform.print.word.WordContent.comparable;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.creation.questionnaire.QuestionnaireExport.Field;
import org.hito.creation.questionnaire.wordimport.WordImportTable.Upload;

/**
 * Tells a later version of a confirmed file from another person's copy of the same download. Both have one code, but
 * only a later version repeats what its author wrote.
 */
final class EarlierVersion {

    /** Two people may well write the same short text, or name the same two organisations. */
    private static final int SHORTEST_TEXT = 15;

    private static final int FEWEST_TEXTS = 3;

    private EarlierVersion() {}

    /** @param confirmed the newest first */
    static Optional<Upload> of(ReturnedFile file, List<Upload> confirmed, QuestionnaireExport export) {
        Set<String> texts = ownWords(file, export);
        return confirmed.stream()
                .filter(earlier -> {
                    Set<String> written = ownWords(earlier.file(), export);
                    long repeated = written.stream().filter(texts::contains).count();
                    return earlier.file().steps().equals(file.steps())
                            || (repeated >= FEWEST_TEXTS && 2 * repeated >= written.size());
                })
                .findFirst();
    }

    private static Set<String> ownWords(ReturnedFile file, QuestionnaireExport export) {
        Set<String> texts = new HashSet<>();
        for (QuestionnaireExport.Step exported : export.steps()) {
            ReturnedFile.Step step = file.step(exported.form());
            Set<String> free = Stream.concat(
                            exported.questions().stream().map(QuestionnaireExport.Question::field),
                            exported.lists().stream().flatMap(it -> it.columns().stream()))
                    .filter(it -> it.choices().isEmpty())
                    .map(Field::path)
                    .collect(Collectors.toSet());
            Stream.concat(
                            Stream.of(step.answers()),
                            step.lists().values().stream().flatMap(List::stream).map(ReturnedFile.Row::cells))
                    .flatMap(it -> it.entrySet().stream())
                    .filter(it -> free.contains(it.getKey()) && it.getValue().length() >= SHORTEST_TEXT)
                    .forEach(it -> texts.add(step.form() + it.getKey() + comparable(it.getValue())));
        }
        return texts;
    }
}
