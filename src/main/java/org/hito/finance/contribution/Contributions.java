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
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentUser;
import org.hito.platform.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reads and records the contributions to initiatives and their projects, for other modules. Callers check permissions with
 * {@link org.hito.initiative.TeamAccess}.
 */
@Component
public class Contributions {

    /** An SQL expression for the moment at which the project or the initiative of the contribution {@code it} ended, or null. */
    public static final String ENDED_AT = ContributionTable.ENDED_AT;

    private final ContributionTable table;
    private final MovementTable movements;
    private final ContributionAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final ClosedYearGuard closedYearGuard;
    private final PledgeChanges pledgeChanges;

    Contributions(
            ContributionTable table,
            MovementTable movements,
            ContributionAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            ClosedYearGuard closedYearGuard,
            PledgeChanges pledgeChanges) {
        this.table = table;
        this.movements = movements;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.closedYearGuard = closedYearGuard;
        this.pledgeChanges = pledgeChanges;
    }

    public Contribution get(UUID id) {
        return table.find(id).orElseThrow(() -> new NotFound("problem.contribution-not-found"));
    }

    /** Returns the active contributions to an initiative and its projects, sorted by contributor. */
    public List<Contribution> of(UUID initiative) {
        return table.of(initiative);
    }

    /** The same for several initiatives. */
    public List<Contribution> ofAll(Collection<UUID> initiatives) {
        return table.ofAll(initiatives);
    }

    /** The same as they stood at the end of a past day. */
    public List<Contribution> until(Collection<UUID> initiatives, LocalDate day) {
        return table.until(initiatives, day);
    }

    public List<Contribution> ofProject(UUID project) {
        return table.ofProject(project);
    }

    /** Whether a firm contributes to the project, in cash or in kind, as every project requires. */
    public boolean hasOneOfAFirm(UUID project) {
        return table.ofProject(project).stream().anyMatch(Contribution::ofFirm);
    }

    /** Returns the contribution's receipts and expenses in date order. */
    public List<Movement> movements(UUID contribution) {
        return movements.of(contribution);
    }

    /** The ids of its movements that are half of a transfer. */
    public Set<UUID> transferHalves(UUID contribution) {
        return movements.transferHalves(contribution);
    }

    /** The ids of its receipts and expenses. Nobody else can add one until the transaction ends. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Set<UUID> lockMovements(UUID contribution) {
        table.locked(contribution);
        return movements.of(contribution).stream().map(Movement::id).collect(Collectors.toSet());
    }

    /**
     * Records a new pledge.
     *
     * @param project null if it is for the initiative itself
     * @param form the form in which it was entered
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public Contribution pledge(UUID initiative, @Nullable UUID project, String form, PledgeTerms pledgeTerms) {
        closedYearGuard.requireOpen(initiative, affectedDays(pledgeTerms));
        return add(initiative, project, form, pledgeTerms);
    }

    /** @param grounds the reason for a pledge in a closed year */
    Contribution pledge(
            UUID initiative, @Nullable UUID project, String form, PledgeTerms pledgeTerms, @Nullable String grounds) {
        closedYearGuard.announce(initiative, grounds, affectedDays(pledgeTerms));
        return add(initiative, project, form, pledgeTerms);
    }

    private LocalDate[] affectedDays(PledgeTerms pledgeTerms) {
        LocalDate day = pledgeDay(pledgeTerms);
        return new LocalDate[] {day, Objects.requireNonNullElse(pledgeTerms.due(), day)};
    }

    private LocalDate pledgeDay(PledgeTerms pledgeTerms) {
        return Objects.requireNonNullElseGet(pledgeTerms.pledgedOn(), calendar::today);
    }

    private Contribution add(UUID initiative, @Nullable UUID project, String form, PledgeTerms pledgeTerms) {
        UUID id = UUID.randomUUID();
        table.add(id, initiative, project, form, pledgeTerms, now());
        if (pledgeTerms.received()) {
            receive(id, form, pledgeDay(pledgeTerms), pledgeTerms.amount(), pledgeTerms.purpose());
        }
        Contribution made = get(id);
        auditLog.promised(made, movements.byForm(id));
        return made;
    }

    /**
     * Synchronises the stored contributions with those that a form lists. Repeating the call changes nothing. Contributions
     * that the form no longer lists are dropped, unless they have receipts or expenses from elsewhere. If a contribution has
     * since been corrected or annulled outside the form, its row does not undo that change.
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void syncWithForm(UUID initiative, @Nullable UUID project, String form, Collection<PledgeTerms> submitted) {
        Unmatched unmatched = updateListed(initiative, project, form, submitted);
        unmatched.rows().forEach(pledgeTerms -> pledge(initiative, project, form, pledgeTerms));
        dropUnused(unmatched.stored());
    }

    /** A form's contributions that have no row, and its rows that have no contribution. */
    record Unmatched(List<Contribution> stored, List<PledgeTerms> rows) {}

    /** Applies a form's rows to the contributions that they describe. It adds and drops nothing. */
    Unmatched updateListed(UUID initiative, @Nullable UUID project, String form, Collection<PledgeTerms> submitted) {
        List<Contribution> known = new ArrayList<>(table.enteredInForm(initiative, project, form));
        List<PledgeTerms> rest = new ArrayList<>(submitted);
        BiPredicate<PledgeTerms, Contribution> edited = editedSince(form, known);
        rest.removeIf(pledgeTerms -> removeMatch(known, pledgeTerms, edited).isPresent());
        rest.removeIf(pledgeTerms -> removeMatch(known, pledgeTerms, PledgeTerms::hasSameTerms)
                .map(it -> received(it, form, pledgeTerms))
                .isPresent());
        for (BiPredicate<PledgeTerms, Contribution> corrects : List.<BiPredicate<PledgeTerms, Contribution>>of(
                PledgeTerms::corrects, (row, it) -> row.withSource(it.source()).corrects(it))) {
            rest.removeIf(pledgeTerms -> removeMatch(known, pledgeTerms, corrects)
                    .map(it -> changed(it, form, pledgeTerms))
                    .isPresent());
        }
        if (!rest.isEmpty()) {
            List<Contribution> ended = endedByUsers(initiative, project, form);
            BiPredicate<PledgeTerms, Contribution> same = editedSince(form, ended)
                    .or((row, it) -> row.withSource(it.source()).hasSameTerms(it));
            rest.removeIf(pledgeTerms -> removeMatch(ended, pledgeTerms, same).isPresent());
        }
        return new Unmatched(known, rest);
    }

    /** Whether a row has the terms that a contribution had until a user changed it. Phase I derives the source from a kind that can change. */
    private BiPredicate<PledgeTerms, Contribution> editedSince(String form, List<Contribution> stored) {
        Map<UUID, Set<String>> earlier = stored.isEmpty()
                ? Map.of()
                : pledgeChanges.earlierTerms(
                        stored.stream().map(Contribution::id).toList());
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
        unlisted.stream().filter(it -> !isUsed(it)).forEach(this::drop);
    }

    /** Makes a contribution that of another form's row. It keeps its id, movements, write-offs and files. */
    void handOver(Contribution it, String form, PledgeTerms row) {
        table.moveToForm(it.id(), form);
        changed(it, form, row.withEvidence(it.evidence()));
    }

    void drop(Contribution it) {
        closedYearGuard.requireOpen(it.initiative(), it.day(), it.expectedOn());
        Instant now = now();
        table.withdraw(it.id(), now);
        auditLog.dropped(it, now);
    }

    private static Optional<Contribution> removeMatch(
            List<Contribution> known, PledgeTerms pledgeTerms, BiPredicate<PledgeTerms, Contribution> same) {
        Optional<Contribution> found =
                known.stream().filter(it -> same.test(pledgeTerms, it)).findFirst();
        found.ifPresent(known::remove);
        return found;
    }

    private Contribution changed(Contribution before, String form, PledgeTerms row) {
        PledgeTerms pledgeTerms = row.withAmount(row.amount().max(lowestAmount(before)));
        closedYearGuard.requireOpen(
                before.initiative(),
                before.day(),
                before.expectedOn(),
                Objects.requireNonNullElse(pledgeTerms.due(), before.day()));
        table.change(before.id(), pledgeTerms);
        applyReceivedStatus(before, get(before.id()), form, pledgeTerms);
        Contribution after = get(before.id());
        auditLog.changed(before, after, movements.byForm(before.id()));
        return after;
    }

    /** Write-offs are deducted from the amount, so it must still cover them and the receipts. */
    private static BigDecimal lowestAmount(Contribution it) {
        return it.writtenOff().signum() == 0
                ? BigDecimal.ZERO
                : it.writtenOff().add(it.fulfilled()).min(it.amount());
    }

    /** Handles a row that differs at most in whether it was received, which no other audit entry would record. */
    private Contribution received(Contribution before, String form, PledgeTerms pledgeTerms) {
        if (!applyReceivedStatus(before, before, form, pledgeTerms)) {
            return before;
        }
        Contribution after = get(before.id());
        auditLog.changed(before, after, movements.byForm(before.id()));
        return after;
    }

    /**
     * Applies the form's "received" status, unless users have recorded other movements. Returns true if that changed
     * anything.
     */
    private boolean applyReceivedStatus(Contribution before, Contribution now, String form, PledgeTerms pledgeTerms) {
        boolean same = pledgeTerms.received() == (before.received().signum() > 0)
                && before.amount().compareTo(now.amount()) == 0;
        // A receipt that the form holds but that no longer counts was annulled by hand.
        boolean annulled = before.received().signum() == 0
                && !same
                && !movements.byForm(now.id()).isEmpty();
        if (same || annulled || movements.countOutsideForm(now.id(), form) > 0) {
            return false;
        }
        LocalDate day = Objects.requireNonNullElseGet(now.pledgedOn(), calendar::today);
        closedYearGuard.requireOpen(now.initiative(), now.day(), day);
        movements.undo(now.id(), form);
        if (pledgeTerms.received()) {
            receive(now.id(), form, day, now.amount(), now.purpose());
        }
        return true;
    }

    private void receive(UUID contribution, String form, LocalDate day, BigDecimal amount, String concept) {
        movements.add(new Movement(
                UUID.randomUUID(),
                contribution,
                Movement.Kind.RECEIVED,
                day,
                amount,
                concept,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                form,
                currentUser.get().person(),
                now()));
    }

    private Instant now() {
        return clock.instant();
    }
}
