package org.hito.project.money;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.contribution.FundedProjects.Expense;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.Project;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Calculates and checks a project's released but unspent money. Every expense is checked here while the project is locked. */
@Component
class ReleasedMoney {

    private final Spendings spendings;
    private final EndedProjects ended;
    private final CommunityCalendar calendar;
    private final AuditLog auditLog;

    ReleasedMoney(Spendings spendings, EndedProjects ended, CommunityCalendar calendar, AuditLog auditLog) {
        this.spendings = spendings;
        this.ended = ended;
        this.calendar = calendar;
        this.auditLog = auditLog;
    }

    BigDecimal left(Project project) {
        return project.budget().released().subtract(spendings.total(project.id()));
    }

    /** Whether any of the money may be spent. */
    Permission permission(Project project) {
        if (ended.isFrozenForUser(project)) {
            return Permission.granted().unless(true, () -> FundsFrozen.of(project));
        }
        BigDecimal left = left(project);
        return Permission.granted().unless(left.signum() <= 0, () -> new ReleasedMoneyExceeded(left));
    }

    /** Refuses a new expense above what is left, and then checks its day. */
    void require(Project project, Expense expense, @Nullable String grounds) {
        if (ended.isFrozenForUser(project)) {
            throw FundsFrozen.of(project);
        }
        BigDecimal left = left(project);
        if (left.signum() <= 0 || expense.pesos().compareTo(left) > 0) {
            throw new ReleasedMoneyExceeded(left);
        }
        requireOnItsDay(project, null, expense, grounds);
    }

    /**
     * Only the director records an expense that precedes its release, with a reason. Spending is furthest ahead on the eve of
     * a release, so those days are compared. A correction answers only for the days to which it adds something.
     *
     * @param before the stored expense that {@code expense} is about to replace
     */
    void requireOnItsDay(Project project, @Nullable Expense before, Expense expense, @Nullable String grounds) {
        boolean early = releaseDays(project)
                .map(it -> it.minusDays(1))
                .flatMap(eve -> before != null && !before.day().isAfter(eve)
                        ? Stream.of(eve, before.day().minusDays(1))
                        : Stream.of(eve))
                .distinct()
                .anyMatch(day -> exceeds(project, day, until(expense, day).subtract(until(before, day))));
        if (!early) {
            return;
        }
        if (!ended.maySettle(project.initiative())) {
            throw new NotAllowed("problem.before-release.director");
        }
        if (grounds == null || grounds.isBlank()) {
            throw StateConflict.harmless("problem.before-release.reason");
        }
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(project.initiative()), FinanceAuditEvents.EXPENSE_BEFORE_RELEASE)
                        .with("movement", expense.id().toString())
                        .with("concept", expense.concept())
                        .with("amount", expense.pesos())
                        .with("grounds", grounds.strip()));
    }

    /** Whether money was released on several days, so that an expense can precede its release. */
    boolean inParts(Project project) {
        return releaseDays(project).count() > 1;
    }

    private Stream<LocalDate> releaseDays(Project project) {
        return project.budget().parts().stream()
                .flatMap(it -> Stream.ofNullable(it.releasedAt()))
                .map(calendar::dayOf)
                .distinct();
    }

    private boolean exceeds(Project project, LocalDate day, BigDecimal added) {
        if (added.signum() <= 0) {
            return false;
        }
        BigDecimal released = project.budget().parts().stream()
                .filter(it -> it.releasedAt() != null
                        && !calendar.dayOf(it.releasedAt()).isAfter(day))
                .map(BudgetPart::amount)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        BigDecimal spent =
                spendings.totalsUntil(List.of(project.id()), day).getOrDefault(project.id(), BigDecimal.ZERO);
        return spent.add(added).compareTo(released) > 0;
    }

    private static BigDecimal until(@Nullable Expense expense, LocalDate day) {
        return expense == null || expense.day().isAfter(day) ? BigDecimal.ZERO : expense.pesos();
    }
}
