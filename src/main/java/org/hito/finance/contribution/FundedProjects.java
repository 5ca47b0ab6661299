package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.record.SearchScope;
import org.hito.finance.ledger.Movement;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.workflow.task.form.Answers;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The projects to which contributions can be pledged; implemented by the project module. Callers lock first, the project
 * before the contribution, and then check the permission.
 */
public interface FundedProjects {

    /** An expense as it counts against a project's releases. */
    record Expense(UUID id, String concept, LocalDate day, BigDecimal pesos) {}

    /** Returns the names of all projects of the initiative, by id. */
    Map<UUID, String> of(UUID initiative);

    /** Returns the names of the projects that have not ended, by id. */
    Map<UUID, String> open(UUID initiative);

    /** References by id, of all projects of the initiative. */
    Map<UUID, String> references(UUID initiative);

    /** Runs the command {@code record-spending} with these answers, as the current user. */
    UUID recordExpense(UUID project, ObjectNode answers);

    boolean exists(UUID project);

    /** Locks the project's initiative until the transaction ends. */
    void lock(UUID project);

    /** The permission to pledge to the project. */
    Permission mayPledge(UUID project);

    /** The permission to record receipts and expenses for the project's contributions. */
    Permission mayMoveMoney(UUID project);

    /** The permission to spend from this contribution. */
    Permission maySpend(Contribution of);

    /** The permission to withdraw a contribution, which the project may depend on. */
    Permission mayWithdraw(Contribution it);

    /** Returns the message key that explains why the project's money is frozen and what to do; empty if it is not frozen. */
    Optional<String> frozen(UUID project);

    /** Returns the date of the first release of money; empty if there was none. */
    Optional<LocalDate> fundedSince(UUID project);

    /** Returns how much of the contribution may be spent now; empty if the gates set no limit. */
    Optional<BigDecimal> limit(Contribution of);

    /** Refuses an expense above what the gates have released and is not yet spent. One that precedes its release needs the director and a reason. */
    void requireReleased(UUID project, Expense expense, @Nullable String grounds);

    /** The same check of the days for a correction, while the ledger still has the expense as it was {@code before}. */
    void requireReleasedOnItsDay(UUID project, Expense before, Expense after, String grounds);

    /** Whether money was released on several days, so that an expense can precede its release. */
    boolean releasedInParts(UUID project);

    /** Called after a new receipt or expense was stored. It refuses one without a reason if the project has ended. */
    void recorded(UUID project, Movement movement, @Nullable String grounds);

    /** Called after a refund, a correction or an annulment, which can also follow the end of a project. */
    void cashChanged(UUID project);

    /** What the gates have released in total. */
    BigDecimal released(UUID project);

    /** Validates a shared expense, which has the keys of the form {@code record-spending}. */
    List<FieldError> checkExpense(UUID project, Answers answers);

    /** An SQL condition that the user is in the working group of the project with the id in this column. */
    String inGroupCondition(SearchScope scope, String column);

    /** Whether the payee is one of the project's beneficiary firms. */
    boolean paysBeneficiary(Contribution of, String payee);
}
