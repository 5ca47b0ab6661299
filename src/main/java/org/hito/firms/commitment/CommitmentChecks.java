package org.hito.firms.commitment;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.InitiativeClosed;
import org.hito.platform.ActingUser;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentUser;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Gives an initiative's director a task to record whether organisations kept their commitments (promises of time,
 * knowledge or money), once the end date has passed. One task covers all that are found to be due together.
 */
@Component
public class CommitmentChecks {

    public static final String PROCESS = "commitment-check";

    private static final String TOLD = "business.commitments-told";

    private final CommitmentTable table;
    private final Processes processes;
    private final CommunityCalendar calendar;
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;
    private final Clock clock;

    CommitmentChecks(
            CommitmentTable table,
            Processes processes,
            CommunityCalendar calendar,
            CurrentUser currentUser,
            TransactionTemplate transaction,
            Clock clock) {
        this.table = table;
        this.processes = processes;
        this.calendar = calendar;
        this.currentUser = currentUser;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Handles each initiative separately. A second instance finds that the checks already exist. */
    @Scheduled(initialDelayString = "25m", fixedDelayString = "1h")
    public void startDueChecks() {
        Map<UUID, List<UUID>> due = table.due(calendar.today()).stream()
                .collect(Collectors.groupingBy(
                        CommitmentTable.Due::initiative,
                        Collectors.mapping(CommitmentTable.Due::commitment, Collectors.toList())));
        if (!due.isEmpty()) {
            currentUser.as(ActingUser.PROCESS, () -> {
                due.forEach((initiative, commitments) -> transaction.executeWithoutResult(status -> {
                    if (!begin(initiative, commitments)) {
                        status.setRollbackOnly();
                    }
                }));
                return due;
            });
        }
    }

    private boolean begin(UUID initiative, List<UUID> commitments) {
        UUID ask = UUID.randomUUID();
        if (!table.addCheck(ask, initiative, commitments, clock.instant())) {
            return false;
        }
        processes.start(PROCESS, ask.toString(), Map.of("initiativeId", initiative.toString()));
        return true;
    }

    public UUID initiative(UUID ask) {
        return table.initiative(ask);
    }

    public Instant askedAt(UUID ask) {
        return table.askedAt(ask);
    }

    /** Closes a check whose task was completed. */
    void close(UUID ask) {
        table.close(ask, clock.instant());
    }

    /** Ends the checks whose commitments all have a result. */
    void endAnsweredChecks(UUID initiative) {
        for (UUID ask : table.open(initiative)) {
            List<UUID> commitmentIds = table.commitmentsOfCheck(ask);
            Set<UUID> known = table.results(commitmentIds).keySet();
            if (known.containsAll(commitmentIds)) {
                end(ask);
            }
        }
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        table.open(event.initiative()).forEach(this::end);
    }

    private void end(UUID ask) {
        if (table.close(ask, clock.instant())) {
            processes.sendMessage(TOLD, PROCESS, ask.toString(), Map.of());
        }
    }
}
