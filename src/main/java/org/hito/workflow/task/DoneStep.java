package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * A completed or waived process step with its form answers, formatted for display, for example to the people who decide
 * on the work. A waived step has its reason as the only value.
 *
 * @param author null for a waived step
 */
public record DoneStep(String title, @Nullable String author, Instant at, List<FormValue> values) {

    /** The step as plain text, for readers who get no document. */
    public List<String> lines() {
        String heading = author == null ? title : title + " (" + author + ")";
        return Stream.concat(Stream.of(heading), values.stream().flatMap(DoneStep::lines))
                .toList();
    }

    private static Stream<String> lines(FormValue value) {
        return switch (value.kind()) {
            case SECTION -> value.inside().stream().flatMap(DoneStep::lines);
            case TABLE ->
                value.rows().stream().map(row -> row.stream()
                        .filter(it -> !it.empty())
                        .map(DoneStep::pair)
                        .collect(Collectors.joining("; ", "• ", "")));
            default -> Stream.of("• " + pair(value));
        };
    }

    private static String pair(FormValue value) {
        return value.label() + ": " + value.line();
    }
}
