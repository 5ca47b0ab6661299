package org.hito.firms.commitment;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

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
    private final Clock clock;
    private final JobItems items;

    CommitmentChecks(
            CommitmentTable table, Processes processes, CommunityCalendar calendar, Clock clock, JobItems items) {
        this.table = table;
        this.processes = processes;
        this.calendar = calendar;
        this.clock = clock;
        this.items = items;
    }

    /** Handles each initiative separately. A second instance finds that the checks already exist. */
    @Scheduled(initialDelayString = "25m", fixedDelayString = "1h")
    public void startDueChecks() {
        List<UUID> initiatives = table.due(calendar.today()).stream()
                .map(CommitmentTable.Due::initiative)
                .distinct()
                .toList();
        items.forEach("commitments", initiatives, JobItem::ofInitiative, this::begin);
    }

    private void begin(UUID initiative) {
        List<UUID> commitments = table.due(calendar.today()).stream()
                .filter(it -> it.initiative().equals(initiative))
                .map(CommitmentTable.Due::commitment)
                .toList();
        if (commitments.isEmpty()) {
            return;
        }
        UUID ask = UUID.randomUUID();
        table.addCheck(ask, initiative, commitments, clock.instant());
        processes.start(PROCESS, ask.toString(), Map.of("initiativeId", initiative.toString()));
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
