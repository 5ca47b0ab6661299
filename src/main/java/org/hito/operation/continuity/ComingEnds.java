package org.hito.operation.continuity;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.InitiativeClosed;
import org.hito.initiative.Initiatives;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** What ends soon becomes a task of the director. The backing is the business key of {@code coming-end}. */
@Component
public class ComingEnds {

    public static final String PROCESS = "coming-end";

    private static final String PREPARED = "operation.end-prepared";

    private final Backings backings;
    private final Initiatives initiatives;
    private final ComingEndTable table;
    private final Processes processes;

    ComingEnds(Backings backings, Initiatives initiatives, ComingEndTable table, Processes processes) {
        this.backings = backings;
        this.initiatives = initiatives;
        this.table = table;
        this.processes = processes;
    }

    /**
     * Opens a task for each end that is near and has none, and drops those that nobody can prepare any more: over, or known by another
     * name or day. A second node finds them asked.
     */
    @Transactional
    @Scheduled(initialDelayString = "1h", fixedDelayString = "1h")
    public void ask() {
        List<UUID> atWork = initiatives.atWork();
        List<Backing> due = atWork.isEmpty()
                ? List.of()
                : backings.of(initiatives.all(atWork)).stream()
                        .filter(backings::due)
                        .toList();
        due.forEach(this::open);
        Set<UUID> asked = due.stream().map(Backing::id).collect(Collectors.toSet());
        table.all().stream()
                .filter(it -> atWork.contains(it.initiative()) && !asked.contains(it.backing()))
                .forEach(it -> overtaken(it.backing()));
    }

    /** It may end soon already when somebody notes it down. */
    @Transactional(propagation = Propagation.MANDATORY)
    void noted(Backing it) {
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

    /** The end that an open task is about. */
    public Backing asked(UUID id) {
        return backings.of(List.of(initiatives.get(table.initiative(id)))).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** What ends, by its id, for lists of tasks that are open or done; nothing is kept of what was overtaken. */
    public Map<UUID, String> names(Set<UUID> ids) {
        Map<UUID, String> names = new HashMap<>(backings.told(ids));
        Set<UUID> initiativesOfOthers = table.all().stream()
                .filter(it -> ids.contains(it.backing()) && !names.containsKey(it.backing()))
                .map(ComingEndTable.ComingEnd::initiative)
                .collect(Collectors.toSet());
        if (!initiativesOfOthers.isEmpty()) {
            backings.of(initiatives.all(initiativesOfOthers)).stream()
                    .filter(it -> ids.contains(it.id()))
                    .forEach(it -> names.put(it.id(), it.name()));
        }
        return names;
    }

    /** Its own task is done. */
    void settled(UUID backing) {
        table.remove(backing);
    }

    /** The task has nothing left to ask. */
    void overtaken(UUID backing) {
        if (table.remove(backing)) {
            processes.tell(PREPARED, PROCESS, backing.toString(), Map.of());
        }
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        table.all().stream()
                .filter(it -> it.initiative().equals(event.initiative()))
                .forEach(it -> overtaken(it.backing()));
    }
}
