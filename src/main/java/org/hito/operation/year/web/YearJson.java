package org.hito.operation.year.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.rule.Outcome;
import org.hito.operation.plan.ActionStatus;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.UnfinishedPredecessors;
import org.hito.operation.year.YearStatus;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's operating year with its planned actions, as the REST API lists it.
 *
 * @param approvedOn the day on which the council approved the plan, or null
 * @param outcome the council's latest decision on it, or null
 */
record YearJson(
        UUID id,
        int year,
        YearStatus status,
        @Nullable String goal,
        @Nullable LocalDate approvedOn,
        @Nullable LocalDate closedOn,
        @Nullable Outcome outcome,
        List<ActionJson> actions) {

    /**
     * @param waitsFor other actions of the plan that must end before it starts
     * @param notAwaited those that were unfinished when it started, and still are
     * @param progress in per cent
     */
    record ActionJson(
            UUID id,
            String name,
            StrategicAxis axis,
            String owner,
            LocalDate start,
            LocalDate end,
            List<UUID> waitsFor,
            List<UUID> notAwaited,
            int progress,
            ActionStatus status) {

        static ActionJson of(YearAction it, List<YearAction> plan) {
            return new ActionJson(
                    it.id(),
                    it.name(),
                    it.axis(),
                    it.owner(),
                    it.start(),
                    it.end(),
                    it.waitsFor(),
                    UnfinishedPredecessors.notAwaited(plan, it).stream()
                            .map(YearAction::id)
                            .toList(),
                    it.progress(),
                    it.status());
        }
    }

    static YearJson of(OperatingYear operatingYear, List<YearAction> actions, CommunityCalendar calendar) {
        return new YearJson(
                operatingYear.id(),
                operatingYear.number(),
                operatingYear.status(),
                operatingYear.goal(),
                day(operatingYear.approvedAt(), calendar),
                day(operatingYear.closedAt(), calendar),
                operatingYear.outcome(),
                actions.stream().map(it -> ActionJson.of(it, actions)).toList());
    }

    private static @Nullable LocalDate day(@Nullable Instant at, CommunityCalendar calendar) {
        return at == null ? null : calendar.dayOf(at);
    }
}
