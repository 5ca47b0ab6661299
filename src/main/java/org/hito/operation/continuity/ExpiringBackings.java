package org.hito.operation.continuity;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.Initiatives;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Opens a task for the director when a policy, plan or government that backs the initiative is about to end. The backing's
 * id is the business key of the process {@code coming-end}.
 */
@Component
public class ExpiringBackings {

    public static final String PROCESS = "coming-end";

    private static final String PREPARED = "operation.end-prepared";

    private final Backings backings;
    private final Initiatives initiatives;
    private final ExpiringBackingTable table;
    private final Processes processes;
    private final JobItems items;

    ExpiringBackings(
            Backings backings,
            Initiatives initiatives,
            ExpiringBackingTable table,
            Processes processes,
            JobItems items) {
        this.backings = backings;
        this.initiatives = initiatives;
        this.table = table;
        this.processes = processes;
        this.items = items;
    }

    /**
     * Opens a task for each expiring backing that has none. Cancels the tasks of backings that have ended or whose name or
     * date changed. Another instance creates no duplicates.
     */
    @Scheduled(initialDelayString = "1h", fixedDelayString = "1h")
    public void openDueTasks() {
        items.forEach("backings", initiatives.activeIds(), JobItem::ofInitiative, this::isOutdated, this::update);
    }

    private boolean isOutdated(UUID initiative) {
        return !due(initiative).stream()
                .map(Backing::id)
                .collect(Collectors.toSet())
                .equals(withTask(initiative));
    }

    private void update(UUID initiative) {
        if (!initiatives.status(initiative).isActive()) {
            return;
        }
        List<Backing> due = due(initiative);
        due.forEach(this::open);
        withTask(initiative).stream()
                .filter(id -> due.stream().noneMatch(it -> it.id().equals(id)))
                .forEach(this::cancelTask);
    }

    private List<Backing> due(UUID initiative) {
        return backings.of(List.of(initiatives.get(initiative))).stream()
                .filter(backings::due)
                .toList();
    }

    private Set<UUID> withTask(UUID initiative) {
        return table.all().stream()
                .filter(it -> it.initiative().equals(initiative))
                .map(ExpiringBackingTable.ExpiringBacking::backing)
                .collect(Collectors.toSet());
    }

    /** Opens the task at once if a newly added backing already ends soon. */
    @Transactional(propagation = Propagation.MANDATORY)
    void openIfDue(Backing it) {
        if (backings.due(it)) {
            open(it);
        }
    }

    private void open(Backing it) {
        if (table.add(it)) {
            processes.start(
                    PROCESS,
                    it.id().toString(),
                    Map.of("initiativeId", it.initiative().toString()));
        }
    }

    public UUID initiativeOfTask(UUID id) {
        return table.initiative(id);
    }

    /** Empty if a derived backing has ended or changed, and the hourly job has not cancelled its task yet. */
    public Optional<Backing> backingOfTask(UUID id) {
        return backings.of(List.of(initiatives.get(table.initiative(id)))).stream()
                .filter(it -> it.id().equals(id))
                .findFirst();
    }

    /** The backings' names by id, for lists of open and completed tasks. Cancelled tasks have no stored name. */
    public Map<UUID, String> names(Set<UUID> ids) {
        Map<UUID, String> names = new HashMap<>(backings.storedNames(ids));
        Set<UUID> initiativesOfOthers = table.all().stream()
                .filter(it -> ids.contains(it.backing()) && !names.containsKey(it.backing()))
                .map(ExpiringBackingTable.ExpiringBacking::initiative)
                .collect(Collectors.toSet());
        if (!initiativesOfOthers.isEmpty()) {
            backings.of(initiatives.all(initiativesOfOthers)).stream()
                    .filter(it -> ids.contains(it.id()))
                    .forEach(it -> names.put(it.id(), it.name()));
        }
        return names;
    }

    /** Records that the backing's task was completed. */
    void taskCompleted(UUID backing) {
        table.remove(backing);
    }

    /** Cancels the backing's task, which is no longer needed. */
    void cancelTask(UUID backing) {
        if (table.remove(backing)) {
            processes.sendMessage(PREPARED, PROCESS, backing.toString(), Map.of());
        }
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        table.all().stream()
                .filter(it -> it.initiative().equals(event.initiative()))
                .forEach(it -> cancelTask(it.backing()));
    }
}
