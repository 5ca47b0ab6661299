package org.hito.workflow.tasklist;

import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.workflow.deadline.Urgency;
import org.jspecify.annotations.Nullable;

/**
 * Narrows the list of pending work. Null components and empty texts do not restrict it.
 *
 * @param type TASK or the kind of a deadline
 * @param scope {@code mine} or {@code available}. Only process tasks can be claimed, so a scope leaves out everything else.
 */
public record TaskListFilter(
        String type, @Nullable UUID initiative, @Nullable DueWithin due, String scope) {

    /** Each period includes what is overdue. */
    public enum DueWithin {
        OVERDUE(-1),
        TODAY(0),
        WEEK(Urgency.WEEK_DAYS),
        MONTH(30);

        private final int days;

        DueWithin(int days) {
            this.days = days;
        }

        LocalDate lastDay(LocalDate today) {
            return today.plusDays(days);
        }
    }

    /** The query string of the page and the API, without the question mark. */
    public String query() {
        return Stream.of(
                        "type=" + type,
                        "initiative=" + Objects.toString(initiative, ""),
                        "due=" + Objects.toString(due, ""),
                        "scope=" + scope)
                .filter(it -> !it.endsWith("="))
                .collect(Collectors.joining("&"));
    }
}
