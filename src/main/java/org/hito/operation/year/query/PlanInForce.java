package org.hito.operation.year.query;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.Outcome;
import org.hito.operation.plan.ActionStatus;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Loads the approved annual plan by which an initiative works, or last worked, if the current user may read it. */
@Component
public class PlanInForce {

    private final VisibleYears years;
    private final ApprovedPlans plans;
    private final YearActions actions;
    private final RoundAccess rounds;
    private final CommunityCalendar calendar;

    PlanInForce(
            VisibleYears years,
            ApprovedPlans plans,
            YearActions actions,
            RoundAccess rounds,
            CommunityCalendar calendar) {
        this.years = years;
        this.plans = plans;
        this.actions = actions;
        this.rounds = rounds;
        this.calendar = calendar;
    }

    /** A year that was planned ahead counts only if no year that has begun has an approved plan. */
    public Optional<ApprovedPlan> of(UUID initiative) {
        List<OperatingYear> approved = years.of(initiative).stream()
                .filter(it -> it.approvedAt() != null)
                .toList();
        int thisYear = calendar.today().getYear();
        return approved.stream()
                .filter(it -> it.number() <= thisYear)
                .findFirst()
                .or(() -> approved.stream().findFirst())
                .flatMap(year ->
                        plans.lastApproval(year).map(it -> submitted(year, it)).orElseGet(() -> imported(year)));
    }

    private Optional<ApprovedPlan> submitted(OperatingYear year, ApprovedPlans.Submission approval) {
        UUID item = approval.document().item();
        return plans.content(approval.document())
                .filter(it -> item == null || rounds.mayReadDocuments(item))
                .map(it -> new ApprovedPlan(
                        it.year(),
                        Objects.requireNonNullElse(it.goal(), ""),
                        it.actions(),
                        progress(actions.of(year.id())),
                        approval.end().at(),
                        approval.end().outcome() == Outcome.APPROVED_WITH_CONDITIONS));
    }

    private Optional<ApprovedPlan> imported(OperatingYear year) {
        Set<UUID> approved = plans.imported(year).costs().keySet();
        List<YearAction> current = actions.of(year.id());
        return Optional.of(new ApprovedPlan(
                year.number(),
                Objects.requireNonNullElse(year.goal(), ""),
                current.stream().filter(it -> approved.contains(it.id())).toList(),
                progress(current),
                null,
                false));
    }

    private static Map<UUID, ActionStatus> progress(List<YearAction> current) {
        return current.stream().collect(Collectors.toMap(YearAction::id, YearAction::status));
    }
}
