package org.hito.firms.question;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** The registry of all kinds of question to firms. */
@Component
public class FirmQuestionTypes {

    private final Map<FirmQuestionKind, FirmQuestionType> all;

    FirmQuestionTypes(List<FirmQuestionType> all) {
        this.all = all.stream().collect(Collectors.toMap(FirmQuestionType::kind, Function.identity()));
    }

    public FirmQuestionType of(FirmQuestion question) {
        return Objects.requireNonNull(all.get(question.about()));
    }

    /** Returns the subject label of each question, by question id. */
    public Map<UUID, String> subjects(List<FirmQuestion> questions) {
        Map<UUID, String> subjects = new HashMap<>();
        questions.stream()
                .collect(Collectors.groupingBy(FirmQuestion::about))
                .forEach((about, its) ->
                        subjects.putAll(Objects.requireNonNull(all.get(about)).subjects(its)));
        return subjects;
    }
}
