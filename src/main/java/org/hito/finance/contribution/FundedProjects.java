package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.record.SearchScope;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.workflow.task.Answers;
import tools.jackson.databind.node.ObjectNode;

/**
 * The projects that contributions can be for; told by whoever runs projects. What changes is locked first, the
 * project before the contribution, and then asked for leave.
 */
public interface FundedProjects {

    /** Names by id, of all projects of the initiative. */
    Map<UUID, String> of(UUID initiative);

    /** Of those that have not ended. */
    Map<UUID, String> open(UUID initiative);

    /** References by id, of all projects of the initiative. */
    Map<UUID, String> references(UUID initiative);

    /** Runs the command {@code record-spending} with these answers, as the current user. */
    UUID recordExpense(UUID project, ObjectNode answers);

    boolean knows(UUID project);

    /** Holds it until the transaction ends. */
    void lock(UUID project);

    /** Leave to promise something to it. */
    Permission takes(UUID project);

    /** Leave to receive and to spend what is given for it. */
    Permission moves(UUID project);

    /** Leave to spend of a contribution in particular. */
    Permission spends(Contribution of);

    /** Leave to take a contribution away, which the project may need. */
    Permission spares(Contribution it);

    /** Message key of why the money of the project is frozen, with what to do about it; empty while it moves. */
    Optional<String> frozen(UUID project);

    /** The day of its first money; empty before any was released. */
    Optional<LocalDate> fundedSince(UUID project);

    /** What the project lets be spent of a contribution now; empty where gates set no limit to it. */
    Optional<BigDecimal> limit(Contribution of);

    /** Refuses an expense above what the gates have released and is not yet spent. */
    void requireReleased(UUID project, BigDecimal amount);

    /** What the gates have released in total. */
    BigDecimal released(UUID project);

    /** Validates a shared expense, which has the keys of the form {@code record-spending}. */
    List<FieldError> checkExpense(UUID project, Answers answers);

    /** An SQL condition that the user is in the working group of the project with the id in this column. */
    String inGroupCondition(SearchScope scope, String column);

    /** Whether who is paid is one of the firms that the project is for (Q21). */
    boolean benefits(Contribution of, String payee);
}
