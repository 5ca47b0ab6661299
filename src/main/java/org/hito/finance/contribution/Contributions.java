package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;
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

    /** The same for the moment at which its remaining cash left at the initiative's closure. */
    public static final String SETTLED_AT = ContributionTable.SETTLED_AT;

    private final ContributionTable table;
    private final MovementTable movements;
    private final ContributionAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final ClosedYearGuard closedYearGuard;

    Contributions(
            ContributionTable table,
            MovementTable movements,
            ContributionAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            ClosedYearGuard closedYearGuard) {
        this.table = table;
        this.movements = movements;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.closedYearGuard = closedYearGuard;
    }

    public Contribution get(UUID id) {
        return table.find(id).orElseThrow(() -> new NotFound("problem.contribution-not-found"));
    }

    /** Returns the active pledges to an initiative and its projects, sorted by contributor. An application is no pledge. */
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
        return table.ofProject(project).stream().filter(it -> !it.applied()).toList();
    }

    /**
     * A query for one row with a project's totals in pesos: {@code pledged}, as {@link Contribution#pledged} counts it, and
     * {@code applied}, of the open applications.
     *
     * @param project the column with the project's id
     * @param ended the SQL condition that the project has ended
     */
    public static String projectTotalsQuery(String project, String ended) {
        return """
                SELECT coalesce(sum(greatest(c.received + c.refunded - c.additional, CASE WHEN %s THEN 0 ELSE c.amount - c.written_off END))
                    FILTER (WHERE c.decision_due IS NULL), 0) AS pledged,
                  coalesce(sum(c.amount) FILTER (WHERE c.application = 'OPEN'), 0) AS applied
                FROM contribution_entered c WHERE c.project = %s AND c.currency = '%s' AND c.withdrawn_at IS NULL AND NOT c.annulled
                """.formatted(ended, project, Spendings.CURRENCY);
    }

    /** The open and refused applications of an initiative and its projects. */
    public List<Contribution> applications(UUID initiative) {
        return table.applications(initiative);
    }

    /** The applications for a project that await their decision. */
    public List<Contribution> appliedFor(UUID project) {
        return table.ofProject(project).stream()
                .filter(it -> it.status() == ContributionStatus.APPLIED)
                .toList();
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
     * Records a new pledge or application.
     *
     * @param project null if it is for the initiative itself
     * @param form the form in which it was entered
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public Contribution pledge(UUID initiative, @Nullable UUID project, String form, PledgeTerms pledgeTerms) {
        if (!pledgeTerms.applied()) {
            closedYearGuard.requireOpen(initiative, affectedDays(pledgeTerms));
        }
        return add(initiative, project, form, pledgeTerms);
    }

    /** @param grounds the reason for a pledge in a closed year */
    Contribution pledge(
            UUID initiative, @Nullable UUID project, String form, PledgeTerms pledgeTerms, @Nullable String grounds) {
        if (!pledgeTerms.applied()) {
            closedYearGuard.announce(initiative, grounds, affectedDays(pledgeTerms));
        }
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

    /** Stores a receipt that a form declares. */
    void receive(UUID contribution, String form, LocalDate day, BigDecimal amount, String concept) {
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
