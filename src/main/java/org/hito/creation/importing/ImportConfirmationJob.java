package org.hito.creation.importing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.initiative.Initiatives;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * An hourly job that asks a new council to confirm the initiatives that were imported before it existed. Only those who
 * are members when a vote opens can take part, and members are added one by one. The job therefore waits until the
 * membership is unchanged between two runs.
 */
@Component
public class ImportConfirmationJob {

    private final InitiativeImportTable importTable;
    private final RequestImportConfirmation requestImportConfirmation;
    private final Initiatives initiatives;
    private final Bodies bodies;
    private final CurrentUser currentUser;
    private Map<UUID, List<Seat>> before = Map.of();

    ImportConfirmationJob(
            InitiativeImportTable importTable,
            RequestImportConfirmation requestImportConfirmation,
            Initiatives initiatives,
            Bodies bodies,
            CurrentUser currentUser) {
        this.importTable = importTable;
        this.requestImportConfirmation = requestImportConfirmation;
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.currentUser = currentUser;
    }

    @Scheduled(initialDelayString = "5m", fixedDelayString = "1h")
    public synchronized void ask() {
        Map<UUID, List<Seat>> now = new HashMap<>();
        List<UUID> ready = importTable.neverAsked().stream()
                .filter(it -> {
                    UUID council = requestImportConfirmation.council(initiatives.get(it));
                    return council != null
                            && bodies.canDecide(council)
                            && now.computeIfAbsent(council, bodies::seats).equals(before.get(council));
                })
                .toList();
        before = now;
        currentUser.as(ActingUser.PROCESS, () -> {
            ready.forEach(requestImportConfirmation::askAutomatically);
            return ready;
        });
    }
}
