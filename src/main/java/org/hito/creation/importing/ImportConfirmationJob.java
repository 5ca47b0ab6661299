package org.hito.creation.importing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.initiative.Initiatives;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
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
    private final JobItems items;
    private Map<UUID, List<Seat>> before = Map.of();

    ImportConfirmationJob(
            InitiativeImportTable importTable,
            RequestImportConfirmation requestImportConfirmation,
            Initiatives initiatives,
            Bodies bodies,
            JobItems items) {
        this.importTable = importTable;
        this.requestImportConfirmation = requestImportConfirmation;
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.items = items;
    }

    @Scheduled(initialDelayString = "5m", fixedDelayString = "1h")
    public synchronized void ask() {
        Map<UUID, List<Seat>> now = new HashMap<>();
        items.forEach(
                "import-confirmations",
                importTable.neverAsked(),
                JobItem::ofInitiative,
                it -> {
                    UUID council = requestImportConfirmation.council(initiatives.get(it));
                    return council != null
                            && bodies.canDecide(council)
                            && now.computeIfAbsent(council, bodies::seats).equals(before.get(council));
                },
                requestImportConfirmation::askAutomatically);
        before = now;
    }
}
