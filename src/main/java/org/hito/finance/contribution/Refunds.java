package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.StateConflict;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Records that unspent cash goes back to its funder, or to another of the funder's contributions. The caller holds the contribution's lock. */
@Component
class Refunds {

    static final String FORM = "refund-contribution";

    /** @param receipt null unless it is a transfer */
    record Recorded(UUID refund, @Nullable UUID receipt) {}

    private final ContributionTable contributions;
    private final ContributionBalances balances;
    private final MovementTable movements;
    private final MovementRecorder recorder;
    private final PledgeEdits pledges;
    private final FundedProjectLookup projects;
    private final ClosedYearGuard closedYearGuard;
    private final ContributionAuditWriter auditLog;
    private final TeamAccess team;
    private final MovementWarnings warnings;

    Refunds(
            ContributionTable contributions,
            ContributionBalances balances,
            MovementTable movements,
            MovementRecorder recorder,
            PledgeEdits pledges,
            FundedProjectLookup projects,
            ClosedYearGuard closedYearGuard,
            ContributionAuditWriter auditLog,
            TeamAccess team,
            MovementWarnings warnings) {
        this.contributions = contributions;
        this.balances = balances;
        this.movements = movements;
        this.recorder = recorder;
        this.pledges = pledges;
        this.projects = projects;
        this.closedYearGuard = closedYearGuard;
        this.auditLog = auditLog;
        this.team = team;
        this.warnings = warnings;
    }

    Permission permission(Contribution from) {
        return from.standing(team.permission(from.initiative()));
    }

    /** A project that has ended or is frozen can still return its cash. */
    Permission precondition(Contribution from) {
        return Permission.granted()
                .unless(!from.cash(), () -> new StateConflict("problem.refund-in-kind"))
                .unless(
                        balances.of(from).left().signum() <= 0,
                        () -> ContributionExceeded.refundable(from, BigDecimal.ZERO));
    }

    FormPrefill prefill(Contribution from) {
        return recorder.prefill(from, balances.of(from).left());
    }

    /** The contributions that can receive its cash. */
    List<Contribution> targets(Contribution from) {
        return contributions.ofOrganisation(from.organisation()).stream()
                .filter(it -> it.initiative().equals(from.initiative())
                        && it.currency().equals(from.currency()))
                .filter(it -> it.cash() && !it.ended() && !it.id().equals(from.id()))
                .toList();
    }

    Contribution submit(Contribution from, FormInput input) {
        RefundForm form = input.validate(
                RefundForm.class,
                answers -> check(from, answers.text("to").map(UUID::fromString).orElse(null), answers));
        Contribution to = form.to() == null ? null : lock(form.to());
        if (to != null) {
            requireReceiving(to);
            warnings.checkTransfer(to, form.day());
        }
        closedYearGuard.announce(from.initiative(), form.grounds(), form.day());
        add(from, form, new Recorded(UUID.randomUUID(), to == null ? null : UUID.randomUUID()), input.evidence());
        return pledges.keepingFirm(from);
    }

    void requireReceiving(Contribution to) {
        to.standing(projects.mayMoveMoney(to.project())).require();
    }

    /** The day must be possible for both halves of a transfer. */
    List<FieldError> check(Contribution from, @Nullable UUID to, Answers answers) {
        return Stream.concat(Stream.of(from), Stream.ofNullable(to).flatMap(it -> contributions.find(it).stream()))
                .flatMap(it -> recorder.check(Movement.Kind.RECEIVED, it, answers).stream())
                .limit(1)
                .toList();
    }

    /** @param ids of the new entries */
    void add(Contribution from, RefundForm form, Recorded ids, Map<String, String> evidence) {
        BigDecimal refundable = balances.lowestFrom(from, form.day());
        if (form.amount().compareTo(refundable) > 0) {
            throw ContributionExceeded.refundable(from, refundable);
        }
        Movement refund = recorder.receipt(
                ids.refund(), from.id(), FORM, form, form.amount().negate());
        movements.add(refund, ids.receipt());
        auditLog.record(auditLog.refunded(from, refund, ids.receipt()).evidence(evidence));
        if (ids.receipt() != null) {
            Contribution to =
                    contributions.find(Objects.requireNonNull(form.to())).orElseThrow();
            recorder.add(
                    to,
                    recorder.receipt(
                            ids.receipt(), to.id(), MovementRecorder.form(Movement.Kind.RECEIVED), form, form.amount()),
                    evidence);
        }
        projects.cashChanged(from.project());
    }

    /** The project is locked before the contribution, as everywhere else. */
    Contribution lock(UUID id) {
        projects.lock(contributions.find(id).orElseThrow().project());
        return contributions.locked(id).orElseThrow();
    }
}
