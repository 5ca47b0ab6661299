package org.hito.workflow.task.answer;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * A completed or waived process step with its form answers, formatted for display, for example to the people who decide
 * on the work. A waived step has its reason as the only value.
 *
 * @param author null for a waived step
 * @param outdated whether it is a review, and answers that it covers have changed since
 * @param changedSince what has changed since an outdated review; for any other step, its answers that later steps have replaced
 * @param task the id of an outdated review's task; otherwise null
 */
public record DoneStep(
        String title,
        @Nullable String author,
        Instant at,
        List<FormValue> values,
        boolean outdated,
        List<AnswerDifference> changedSince,
        @Nullable String task) {

    private static final String BULLET = "• ";

    /** Documents that earlier releases froze do not say what has changed. */
    @JsonCreator
    static DoneStep read(
            String title,
            @Nullable String author,
            Instant at,
            List<FormValue> values,
            @Nullable Boolean outdated,
            @Nullable List<AnswerDifference> changedSince,
            @Nullable String task) {
        return new DoneStep(
                title,
                author,
                at,
                values,
                Boolean.TRUE.equals(outdated),
                Objects.requireNonNullElse(changedSince, List.of()),
                task);
    }

    /**
     * The step as plain text, for readers who get no document.
     *
     * @param outdatedLabel introduces the changes since an outdated review
     */
    public List<String> lines(String outdatedLabel) {
        return Stream.of(
                        Stream.of(author == null ? title : title + " (" + author + ")"),
                        values.stream().flatMap(DoneStep::pairs).map(it -> BULLET + it),
                        Stream.of(outdatedLabel).filter(it -> outdated),
                        changedSince.stream().map(it -> BULLET + it.line()))
                .flatMap(it -> it)
                .toList();
    }

    /** A value as "label: text". A section gives one for each of its values, and a table one line for each row. */
    public static Stream<String> pairs(FormValue value) {
        return switch (value.kind()) {
            case SECTION -> value.inside().stream().flatMap(DoneStep::pairs);
            case TABLE ->
                value.rows().stream()
                        .map(row -> row.stream()
                                .filter(it -> !it.empty())
                                .flatMap(DoneStep::pairs)
                                .collect(Collectors.joining("; ")));
            default -> Stream.of(value.label() + ": " + value.line());
        };
    }
}
