package org.hito.spreadsheet.mapping;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.platform.problem.ProblemException;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;

/** Refuses a whole file that has no preview, and lists its open questions (HTTP 422). */
public final class OpenQuestions extends ProblemException {

    private final transient List<ImportWarning> questions;

    public OpenQuestions(List<Question> open, MessageSource texts) {
        super(
                "problem.import-open-questions",
                open.stream().map(it -> it.text().in(texts)).collect(Collectors.joining(" ")));
        questions = open.stream().map(it -> it.unanswered().in(texts)).toList();
    }

    @Override
    public String type() {
        return "open-questions";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.UNPROCESSABLE_CONTENT;
    }

    @Override
    public boolean countsAsRejection() {
        return false;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("questions", questions);
    }
}
