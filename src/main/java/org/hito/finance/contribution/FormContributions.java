package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Keeps the contributions that a form lists in step with its rows. */
@Component
public class FormContributions {

    /** From when the new terms of a row count. */
    public enum Effect {
        /** The earlier terms were a mistake, so past periods change too. */
        CORRECTION,
        /** The earlier terms held until today. */
        AMENDMENT
    }

    /** A form's contributions that have no row, and its rows that have no contribution. */
    record Unmatched(List<Contribution> stored, List<PledgeTerms> rows) {}

    private final Contributions contributions;
    private final ContributionTable table;
    private final MovementTable movements;
    private final PledgeChanges pledgeChanges;
    private final PledgeEdits edits;
    private final ContributionAuditWriter auditLog;
    private final ClosedYearGuard closedYearGuard;
    private final PledgeReplacementWarnings warnings;
    private final CommunityCalendar calendar;
    private final Clock clock;

    FormContributions(
            Contributions contributions,
            ContributionTable table,
            MovementTable movements,
            PledgeChanges pledgeChanges,
            PledgeEdits edits,
            ContributionAuditWriter auditLog,
            ClosedYearGuard closedYearGuard,
            PledgeReplacementWarnings warnings,
            CommunityCalendar calendar,
            Clock clock) {
        this.contributions = contributions;
        this.table = table;
        this.movements = movements;
        this.pledgeChanges = pledgeChanges;
        this.edits = edits;
        this.auditLog = auditLog;
        this.closedYearGuard = closedYearGuard;
        this.warnings = warnings;
        this.calendar = calendar;
        this.clock = clock;
    }

    /**
     * Synchronises the stored contributions with those that a form lists. Repeating the call changes nothing. Contributions
     * that the form no longer lists are dropped, unless they have receipts or expenses from elsewhere. A row undoes no
     * correction, annulment, award or refusal that was made outside the form.
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void sync(
            UUID initiative, @Nullable UUID project, String form, Collection<PledgeTerms> submitted, Effect effect) {
        Unmatched unmatched = updateListed(initiative, project, form, submitted, effect);
        unmatched.rows().forEach(row -> contributions.pledge(initiative, project, form, row));
        dropUnused(unmatched.stored());
    }

    /** Applies a form's rows to the contributions that they describe. It adds and drops nothing. */
    Unmatched updateListed(
            UUID initiative, @Nullable UUID project, String form, Collection<PledgeTerms> submitted, Effect effect) {
        Unmatched left = new Unmatched(
                new ArrayList<>(table.enteredInForm(initiative, project, form)), new ArrayList<>(submitted));
        BiConsumer<PledgeTerms, Contribution> keep = (_, _) -> {};
        BiConsumer<PledgeTerms, Contribution> change = (row, it) -> change(it, form, row, effect);
        BiConsumer<PledgeTerms, Contribution> ask = (_, it) -> warnings.askAboutDecided(it);
        BiPredicate<PledgeTerms, Contribution> fits = (row, it) -> row.applied() ? !it.decided() : !it.applied();
        BiPredicate<PledgeTerms, Contribution> undoes =
                (row, it) -> it.decided() && row.resembles(it) && (row.applied() || it.applied());
        match(left, undoes.and((row, it) -> row.purpose().equals(it.purpose())), ask);
        match(left, editedSince(form, left.stored()), keep);
        match(left, PledgeTerms::hasSameTerms, (row, it) -> markReceived(it, form, row));
        match(left, fits.and(PledgeTerms::corrects), change);
        match(left, fits.and((row, it) -> row.withSource(it.source()).corrects(it)), change);
        if (!left.rows().isEmpty()) {
            List<Contribution> ended = endedByUsers(initiative, project, form);
            match(
                    new Unmatched(ended, left.rows()),
                    editedSince(form, ended)
                            .or((row, it) -> row.withSource(it.source()).hasSameTerms(it)),
                    keep);
        }
        match(left, undoes.and((_, it) -> !it.applied()), ask);
        // A contribution that cannot be dropped would count beside its reworded row.
        match(
                left,
                fits.and((row, it) ->
                        !row.applied() && row.resembles(it) && (it.decided() || (project != null && isUsed(it)))),
                change);
        return left;
    }

    /** Takes the pairs that belong together out of both lists. */
    private static void match(
            Unmatched left, BiPredicate<PledgeTerms, Contribution> same, BiConsumer<PledgeTerms, Contribution> action) {
        left.rows().removeIf(row -> {
            Optional<Contribution> found =
                    left.stored().stream().filter(it -> same.test(row, it)).findFirst();
            found.ifPresent(it -> {
                left.stored().remove(it);
                action.accept(row, it);
            });
            return found.isPresent();
        });
    }

    /** Whether a row has the terms that a contribution had until a user changed it. Phase I derives the source from a kind that can change. */
    private BiPredicate<PledgeTerms, Contribution> editedSince(String form, List<Contribution> stored) {
        Map<UUID, Set<String>> earlier =
                pledgeChanges.earlierTerms(stored.stream().map(Contribution::id).toList());
        return (row, it) -> !row.hasSameTerms(it)
                && Stream.of(ContributionSource.values())
                        .filter(source -> source == row.source() || form.equals(PhaseContributions.OF_PHASE_ONE))
                        .map(row::withSource)
                        .map(PledgeTerms::terms)
                        .anyMatch(earlier.getOrDefault(it.id(), Set.of())::contains);
    }

    /** A form's contributions that a user has withdrawn or annulled. Their unchanged rows do not pledge them again. */
    List<Contribution> endedByUsers(UUID initiative, @Nullable UUID project, String form) {
        List<Contribution> ended = new ArrayList<>(table.everEntered(initiative, form));
        ended.removeIf(it -> !Objects.equals(it.project(), project) || !(it.withdrawn() || it.annulled()));
        Set<UUID> dropped =
                ended.stream().anyMatch(Contribution::withdrawn) ? table.droppedByForms(initiative) : Set.of();
        ended.removeIf(it -> dropped.contains(it.id()) && !it.annulled());
        return ended;
    }

    /** Whether it has receipts or expenses that its form did not declare. */
    boolean isUsed(Contribution it) {
        return movements.countOutsideForm(it.id(), it.toldBy()) > 0;
    }

    void dropUnused(List<Contribution> unlisted) {
        for (Contribution it : unlisted) {
            if (it.decided() || isUsed(it)) {
                warnings.checkKept(it);
            } else {
                // A receipt that the form itself declared goes with its row, so the pledge was a mistake too.
                drop(it, it.hasReceipts() ? it.day() : null);
            }
        }
    }

    /** Makes a contribution that of another form's row, from today on. It keeps its id, movements, write-offs and files. */
    void handOver(Contribution it, String form, PledgeTerms row) {
        table.moveToForm(it.id(), form);
        change(it, form, row, Effect.AMENDMENT);
    }

    /** @param since the past day from which other money takes its place; null for today */
    void drop(Contribution it, @Nullable LocalDate since) {
        if (!it.applied()) {
            closedYearGuard.requireOpen(it.initiative(), it.day(), it.expectedOn());
        }
        Instant at = since == null ? clock.instant() : calendar.startOf(since);
        table.withdraw(it.id(), at);
        auditLog.dropped(it, at);
    }

    private void change(Contribution before, String form, PledgeTerms row, Effect effect) {
        if (row.applied()
                && (movements.countOutsideForm(before.id(), form) > 0
                        || before.writtenOff().signum() > 0)) {
            throw before.noApplication();
        }
        PledgeTerms terms =
                row.withAmount(row.amount().max(lowestAmount(before))).completedFrom(before);
        if (before.project() != null && terms.hasSameTerms(before)) {
            return;
        }
        if (!before.applied()) {
            closedYearGuard.requireOpen(
                    before.initiative(),
                    before.day(),
                    before.expectedOn(),
                    Objects.requireNonNullElse(terms.due(), before.day()));
        }
        table.change(before.id(), terms);

        // A receipt that the form itself declared can only be corrected. So can a pledge that was only ever applied
        // for.
        boolean corrected =
                applyReceivedStatus(before, contributions.get(before.id()), form, terms) && before.hasReceipts();
        Contribution after = contributions.get(before.id());
        warnings.checkLowered(before, after);
        if (effect == Effect.AMENDMENT && !corrected && !terms.applied() && !terms.hasSameTerms(before)) {
            edits.record(before, PledgeChange.Kind.AMENDED, calendar.today(), "");
        } else {
            auditLog.changed(before, after, movements.byForm(before.id()));
        }
    }

    /** Write-offs are deducted from the amount, so it must still cover them and the receipts. */
    private static BigDecimal lowestAmount(Contribution it) {
        return it.writtenOff().signum() == 0
                ? BigDecimal.ZERO
                : it.writtenOff().add(it.fulfilled()).min(it.amount());
    }

    /** Handles a row that differs at most in whether it was received, which no other audit entry would record. */
    private void markReceived(Contribution before, String form, PledgeTerms row) {
        if (applyReceivedStatus(before, before, form, row)) {
            auditLog.changed(before, contributions.get(before.id()), movements.byForm(before.id()));
        }
    }

    /** Applies the form's "received" status, unless users have recorded other movements. Returns true if that changed anything. */
    private boolean applyReceivedStatus(Contribution before, Contribution now, String form, PledgeTerms row) {
        boolean same = row.received() == (before.received().signum() > 0)
                && before.amount().compareTo(now.amount()) == 0;
        if (same || movements.countOutsideForm(now.id(), form) > 0) {
            return false;
        }
        Optional<LocalDate> declared =
                movements.byForm(now.id()).stream().map(Movement::day).findFirst();
        // A receipt that the form holds but that no longer counts was annulled by hand.
        if (before.received().signum() == 0 && declared.isPresent()) {
            return false;
        }
        LocalDate day = declared.orElseGet(() -> Objects.requireNonNullElseGet(now.pledgedOn(), calendar::today));
        closedYearGuard.requireOpen(now.initiative(), now.day(), day);
        movements.undo(now.id(), form);
        if (row.received()) {
            contributions.receive(now.id(), form, day, now.amount(), now.purpose());
        }
        return true;
    }
}
