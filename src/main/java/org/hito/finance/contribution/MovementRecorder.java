package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.MoneyEntryWarnings;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.PesoValues;
import org.hito.finance.ledger.Spending;
import org.hito.finance.ledger.Spendings;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.LateEntries;
import org.hito.form.FieldError;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates and stores a movement (a receipt or a direct expense) of a contribution. The caller holds the contribution's
 * lock.
 */
@Component
class MovementRecorder {

    private final Contributions contributions;
    private final MovementTable table;
    private final Spendings spendings;
    private final FundedProjectLookup projects;
    private final MovementWarnings warnings;
    private final ClosedYearGuard closedYearGuard;
    private final RejectedMovementLogger rejectionLogger;
    private final ContributionAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final ExpenseActions actions;
    private final LateEntries lateEntries;
    private final PesoValues pesoValues;
    private final MoneyEntryWarnings entryWarnings;

    MovementRecorder(
            Contributions contributions,
            MovementTable table,
            Spendings spendings,
            FundedProjectLookup projects,
            MovementWarnings warnings,
            ClosedYearGuard closedYearGuard,
            RejectedMovementLogger rejectionLogger,
            ContributionAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            ExpenseActions actions,
            LateEntries lateEntries,
            PesoValues pesoValues,
            MoneyEntryWarnings entryWarnings) {
        this.contributions = contributions;
        this.table = table;
        this.spendings = spendings;
        this.projects = projects;
        this.warnings = warnings;
        this.closedYearGuard = closedYearGuard;
        this.rejectionLogger = rejectionLogger;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.actions = actions;
        this.lateEntries = lateEntries;
        this.pesoValues = pesoValues;
        this.entryWarnings = entryWarnings;
    }

    /** Proposes today and this amount. */
    FormPrefill prefill(Contribution contribution, BigDecimal amount) {
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("day", calendar.today().toString());
        if (amount.signum() > 0) {
            data.put("amount", amount);
        }
        return new FormPrefill(data, Map.of(), contribution.currency());
    }

    TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Contribution contribution) {
        UUID project = contribution.project();
        boolean expense = form.schema().id().equals(form(Movement.Kind.SPENT));
        boolean late = project != null
                && (contribution.ended()
                        || (expense && contribution.cash() && projects.owner().releasedInParts(project)));
        TaskForms.PreparedForm valued = expense && contribution.takesPesoValue()
                ? pesoValues.ask(form, true)
                : form.withSchema(form.schema().without(PesoValues.FIELD));
        return actions.offer(
                late ? lateEntries.askForReason(valued) : closedYearGuard.adjust(valued, contribution.initiative()),
                contribution.initiative(),
                null);
    }

    /** @param limit throws if the movement exceeds what may be received or spent */
    Contribution record(Movement.Kind kind, Contribution contribution, FormInput input, Consumer<Movement> limit) {
        return rejectionLogger.runAndLogRejection(
                () -> {
                    MovementForm form =
                            input.validate(MovementForm.class, answers -> check(kind, contribution, answers));
                    Movement movement = movement(kind, contribution.id(), form);
                    limit.accept(movement);
                    UUID project = contribution.project();
                    if (project != null && kind == Movement.Kind.SPENT && contribution.cash()) {
                        projects.owner().requireReleased(project, form.counted(movement.id()), form.grounds());
                    }
                    closedYearGuard.announce(contribution.initiative(), form.grounds(), movement.day());
                    warnings.check(contribution, movement);
                    add(contribution, movement, form.pesoValue(), input.evidence());
                    if (project != null) {
                        projects.owner().recorded(project, movement, form.grounds());
                    }
                    return contributions.get(contribution.id());
                },
                input.raw(),
                () -> auditLog.refused(contribution, kind));
    }

    /** An expense within a project's budget is also stored as an expense of the project, with the same id. */
    void add(Contribution contribution, Movement it, @Nullable BigDecimal pesoValue, Map<String, String> evidence) {
        table.add(it);
        if (it.kind() == Movement.Kind.SPENT && contribution.inProjectBudget()) {
            spendings.add(Spending.of(Objects.requireNonNull(contribution.project()), it, null, contribution.id()));
        }
        auditLog.record(auditLog.moved(contribution, it).evidence(evidence));
        if (pesoValue != null) {
            entryWarnings.checkPesoValue(it.amount(), contribution.currency(), pesoValue);
            UUID project = Objects.requireNonNull(contribution.project());
            pesoValues.add(
                    contribution.initiative(),
                    project,
                    it.id(),
                    it.concept(),
                    pesoValue,
                    projects.owner().released(project));
        }
    }

    Movement movement(Movement.Kind kind, UUID contribution, MovementForm form) {
        return new Movement(
                UUID.randomUUID(),
                contribution,
                kind,
                form.day(),
                form.amount(),
                form.concept().strip(),
                form.payee() == null ? null : form.payee().strip(),
                form.contractNumber(),
                form.invoiceNumber(),
                form.budgetLine(),
                form.action(),
                Objects.requireNonNullElse(form.evidence(), List.of()),
                form(kind),
                currentUser.person(),
                clock.instant());
    }

    /** One half of a refund or a transfer. */
    Movement receipt(UUID id, UUID contribution, String formId, RefundForm form, BigDecimal amount) {
        return new Movement(
                id,
                contribution,
                Movement.Kind.RECEIVED,
                form.day(),
                amount,
                form.grounds().strip(),
                null,
                null,
                null,
                null,
                null,
                Objects.requireNonNullElse(form.evidence(), List.of()),
                formId,
                currentUser.person(),
                clock.instant());
    }

    /** No movement precedes the stated date of its pledge, and no expense the first release of its project. */
    List<FieldError> check(Movement.Kind kind, Contribution contribution, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture("day", calendar));
        LocalDate pledgedOn = contribution.pledgedOn();
        List<FieldError> beforeRelease = kind == Movement.Kind.SPENT
                ? projects.fundedSince(contribution)
                        .map(it -> answers.notBefore("day", it))
                        .orElse(List.of())
                : List.of();
        errors.addAll(beforeRelease);
        if (beforeRelease.isEmpty()
                && pledgedOn != null
                && answers.day("day").filter(pledgedOn::isAfter).isPresent()) {
            errors.add(new FieldError("day", "min", Map.of("kind", "pledge-date", "limit", pledgedOn.toString())));
        }
        if (kind == Movement.Kind.SPENT) {
            answers.text("payee")
                    .filter(it -> projects.isFirm(contribution, it))
                    .ifPresent(it -> errors.add(FieldError.byRule("payee", "no-money-to-firms")));
        }
        return errors;
    }

    static String form(Movement.Kind kind) {
        return switch (kind) {
            case RECEIVED -> "record-receipt";
            case SPENT -> "spend-contribution";
        };
    }
}
