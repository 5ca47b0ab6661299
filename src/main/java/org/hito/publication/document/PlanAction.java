package org.hito.publication.document;

import java.time.LocalDate;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.operation.plan.ActionStatus;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;

/**
 * An action as the document shows it, without its owner or its cost. A text that was not given is empty.
 *
 * @param baseline the indicator's value before the action, with its unit
 */
record PlanAction(
        String name,
        String deliverable,
        @Nullable LocalDate start,
        @Nullable LocalDate end,
        String indicator,
        String baseline,
        String target,
        String status) {

    /**
     * An annual plan sets no targets, without which a baseline says little.
     *
     * @param status null if the action was dropped after the approval
     */
    static PlanAction of(YearAction action, @Nullable ActionStatus status, DocumentText text) {
        return new PlanAction(
                action.name(),
                action.deliverable(),
                action.start(),
                action.end(),
                Objects.requireNonNullElse(action.indicator(), ""),
                "",
                "",
                text.get("status." + (status == null ? "DROPPED" : status)));
    }

    /** From a row of the action plan or of the schedule, which differ in the key of the name. */
    static PlanAction of(Answers row, String name, DocumentText text) {
        UnaryOperator<String> measured = key ->
                row.number(key).map(it -> text.measure(it, row.text("unit"))).orElse("");
        return new PlanAction(
                row.text(name),
                row.text("deliverable"),
                row.day("start").orElse(null),
                row.day("end").orElse(null),
                row.text("indicator"),
                measured.apply("baseline"),
                measured.apply("target"),
                "");
    }

    /** "mar 2027 – jun 2027" */
    String period(DocumentText text) {
        return Stream.of(start, end)
                .filter(Objects::nonNull)
                .map(text::month)
                .distinct()
                .collect(Collectors.joining(" – "));
    }
}
