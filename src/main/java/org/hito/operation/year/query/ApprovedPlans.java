package org.hito.operation.year.query;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.Outcome;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.budget.AmendmentStatus;
import org.hito.operation.year.budget.PlanChange;
import org.hito.operation.year.budget.PlanComparison;
import org.hito.operation.year.budget.PlanToleranceSetting;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearDocuments;
import org.hito.operation.year.document.YearView;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Finds what the council last approved of a year's plan, and how the running plan differs from it. */
@Component
public class ApprovedPlans {

    /** @param number of the document that was last approved; 0 for an imported plan */
    public record Basis(int number, Map<UUID, BigDecimal> costs) {}

    /** @param pending the amendment that the council has yet to decide, or null */
    public record PlanState(
            Basis basis,
            PlanComparison comparison,
            AmendmentStatus amendment,
            @Nullable YearDocument pending) {

        /** Whether the council has approved the action, or has it before it. */
        public boolean covers(UUID action) {
            return basis.costs().containsKey(action)
                    || (pending != null && pending.content().contains(action.toString()));
        }
    }

    /** A plan or an amendment that went to the council, and how its last round stands. */
    record Submission(YearDocument document, Round.End end) {}

    private final YearDocuments documents;
    private final YearActions actions;
    private final RoundList rounds;
    private final History history;
    private final PlanToleranceSetting tolerance;
    private final JsonMapper json;

    ApprovedPlans(
            YearDocuments documents,
            YearActions actions,
            RoundList rounds,
            History history,
            PlanToleranceSetting tolerance,
            JsonMapper json) {
        this.documents = documents;
        this.actions = actions;
        this.rounds = rounds;
        this.history = history;
        this.tolerance = tolerance;
        this.json = json;
    }

    public PlanState of(OperatingYear year) {
        List<YearAction> plan = actions.of(year.id());
        if (year.approvedAt() == null) {
            Basis none = new Basis(0, Map.of());
            return new PlanState(
                    none,
                    new PlanComparison(
                            BigDecimal.ZERO,
                            PlanComparison.of(Map.of(), plan, List.of()).currentBudget(),
                            List.of()),
                    AmendmentStatus.NONE,
                    null);
        }
        YearDocument approved = null;
        YearDocument pending = null;
        for (Submission submission : submissions(year)) {
            Round.End end = submission.end();
            if (isApproval(end.outcome())) {
                approved = submission.document();
            } else if (end.status() != RoundStatus.CLOSED && end.status() != RoundStatus.WITHDRAWN) {
                pending = submission.document();
            }
        }
        Basis basis = approved == null
                ? imported(year)
                : new Basis(
                        approved.number(),
                        costs(content(approved).map(YearView::actions).orElse(plan)));
        PlanComparison comparison = PlanComparison.of(basis.costs(), plan, actions.dropped(year.id()));
        return new PlanState(
                basis,
                comparison,
                pending == null ? comparison.status(tolerance.number()) : AmendmentStatus.SUBMITTED,
                pending);
    }

    /** Empty for an imported plan without an approved amendment. */
    Optional<Submission> lastApproval(OperatingYear year) {
        return submissions(year).stream()
                .filter(it -> isApproval(it.end().outcome()))
                .reduce((earlier, later) -> later);
    }

    private List<Submission> submissions(OperatingYear year) {
        return documents.of(year.id()).stream()
                .filter(it -> it.kind() == YearDocument.Kind.PLAN)
                .flatMap(it -> Optional.ofNullable(it.item()).flatMap(rounds::last).stream()
                        .map(round -> new Submission(it, round.end())))
                .toList();
    }

    /** The changes, each with the last reason that the audit log has for adding or dropping it, or for changing its approved cost. */
    List<PlanChange> explained(OperatingYear year, PlanState state) {
        if (state.comparison().changes().isEmpty()) {
            return List.of();
        }
        Map<String, String> reasons = new HashMap<>();
        logged(
                        year,
                        OperationAuditEvents.ACTION_ADDED,
                        OperationAuditEvents.ACTION_DROPPED,
                        PlanActionAudit.AMENDABLE.corrected())
                .filter(it -> it.get("grounds") instanceof String grounds && !grounds.isBlank())
                .filter(it -> it.containsKey(PlanActionAudit.COST) || it.get(PlanActionAudit.DROPPED_ON) != null)
                .filter(it -> !(it.get(PlanActionAudit.COST) instanceof Map)
                        || state.basis().costs().keySet().stream()
                                .anyMatch(id -> id.toString().equals(it.get(PlanActionAudit.ID))))
                .forEach(it -> reasons.putIfAbsent(
                        String.valueOf(it.get(PlanActionAudit.ID)), String.valueOf(it.get("grounds"))));
        return state.comparison().changes().stream()
                .map(it -> it.withReason(reasons.get(it.action().toString())))
                .toList();
    }

    /** Empty if it was damaged outside Hito, which the tamper check reports. */
    public Optional<YearView> content(YearDocument document) {
        try {
            return Optional.of(json.readValue(document.content(), YearView.class));
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
    }

    public static boolean isApproval(@Nullable Outcome outcome) {
        return outcome == Outcome.APPROVED || outcome == Outcome.APPROVED_WITH_CONDITIONS;
    }

    /** An imported plan has no document. Its import logged each action. */
    Basis imported(OperatingYear year) {
        Set<String> known = Stream.concat(actions.of(year.id()).stream(), actions.dropped(year.id()).stream())
                .map(it -> it.id().toString())
                .collect(Collectors.toSet());
        Map<UUID, BigDecimal> costs = new HashMap<>();
        logged(year, SharedAuditEvents.ACTION_PLANNED)
                .filter(it -> known.contains(String.valueOf(it.get(PlanActionAudit.ID))))
                .forEach(it -> costs.put(
                        UUID.fromString(String.valueOf(it.get(PlanActionAudit.ID))),
                        json.valueToTree(it.get(PlanActionAudit.COST)).asDecimal(BigDecimal.ZERO)));
        return new Basis(0, costs);
    }

    /** Newest first. It can include entries of other years, so callers go by the action's id. */
    private Stream<Map<String, @Nullable Object>> logged(OperatingYear year, String... events) {
        return history
                .of(ChangeLog.ofInitiative(year.initiative(), events).about(year.number()), Integer.MAX_VALUE)
                .stream()
                .flatMap(it -> Stream.ofNullable(it.data()));
    }

    private static Map<UUID, BigDecimal> costs(List<YearAction> plan) {
        return plan.stream().collect(Collectors.toMap(YearAction::id, PlanComparison::cost));
    }
}
