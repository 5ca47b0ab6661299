package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Records that unspent cash goes back to its funder, or to another of the funder's contributions. The caller holds the contribution's lock. */
@Component
class Refunds {

    static final String FORM = "refund-contribution";
    static final String TRANSFER_FORM = "transfer-contribution";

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
    private final ReplacedEntries replacedEntries;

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
            MovementWarnings warnings,
            ReplacedEntries replacedEntries) {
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
        this.replacedEntries = replacedEntries;
    }

    Permission permission(Contribution from) {
        return from.standing(team.permission(from.initiative()));
    }

    /** A project that has ended or is frozen can still return its cash. */
    Permission precondition(Contribution from) {
        return Permission.granted()
                .unless(!from.cash(), () -> new StateConflict("problem.refund-in-kind"))
                .unless(
                        balances.of(from).left().signum() <= 0 && !replacedEntries.mayHideRefund(from),
                        () -> ContributionExceeded.refundable(from, BigDecimal.ZERO));
    }

    FormPrefill prefill(Contribution from) {
        return recorder.prefill(from, balances.of(from).left());
    }

    TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Contribution from) {
        return replacedEntries.offer(form, from);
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
                answers -> Stream.concat(
                                check(
                                        from,
                                        answers.text("to").map(UUID::fromString).orElse(null),
                                        answers)
                                        .stream(),
                                replacedEntries.check(answers).stream())
                        .toList());
        Contribution to = form.to() == null ? null : lock(form.to());
        if (to != null) {
            requireReceiving(to);
            warnings.checkTransfer(to, form.day());
        }
        if (form.replaces() == null
                && replacedEntries.warn(from, form)
                && form.amount().compareTo(balances.lowestFrom(from, form.day())) > 0) {
            throw ContributionExceeded.alreadyRecorded(from, balances.lowestFrom(from, form.day()));
        }
        replace(from, form, input);
        return pledges.keepingFirm(from);
    }

    /** The expense is annulled first and the receipt last, so that neither contribution is ever short of cash. */
    private void replace(Contribution from, RefundForm form, FormInput input) {
        ReplacedEntries.Replaced replaced = replacedEntries.chosen(from, form);
        LedgerEntry receipt = replaced.receipt();
        if (receipt != null && !Objects.equals(receipt.contribution(), form.to())) {
            input.reject(List.of(FieldError.byRule(ReplacedEntries.FIELD, "replaces-other-receipt")));
        }
        closedYearGuard.announce(
                from.initiative(),
                form.grounds(),
                Stream.concat(Stream.of(form.day()), replaced.all().map(LedgerEntry::day))
                        .toArray(LocalDate[]::new));
        Recorded ids = new Recorded(UUID.randomUUID(), form.to() == null ? null : UUID.randomUUID());
        Optional.ofNullable(replaced.expense())
                .ifPresent(it -> replacedEntries.annul(it, form.grounds(), ids.refund()));
        add(contributions.find(from.id()).orElseThrow(), form, ids, input.evidence());
        if (receipt != null) {
            replacedEntries.annul(receipt, form.grounds(), Objects.requireNonNull(ids.receipt()));
        }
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
        movements.add(refund, ids.receipt(), false);
        auditLog.record(auditLog.refunded(from, refund, ids.receipt()).evidence(evidence));
        if (ids.receipt() != null) {
            Contribution to =
                    contributions.find(Objects.requireNonNull(form.to())).orElseThrow();
            Movement receipt = recorder.receipt(
                    ids.receipt(), to.id(), MovementRecorder.form(Movement.Kind.RECEIVED), form, form.amount());
            boolean additional = Boolean.TRUE.equals(form.additional());
            movements.add(receipt, null, additional);
            auditLog.record(auditLog.received(to, receipt, additional).evidence(evidence));
        }
        projects.cashChanged(from.project());
    }

    Contribution lock(UUID id) {
        projects.lock(contributions.find(id).orElseThrow().project());
        return contributions.locked(id).orElseThrow();
    }
}
