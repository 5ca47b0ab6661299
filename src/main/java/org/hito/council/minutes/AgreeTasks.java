package org.hito.council.minutes;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Synchronises the action items of an agenda item with its minutes: starts new ones, drops removed ones and leaves the rest
 * running.
 */
@Component
public class AgreeTasks {

    static final String PROCESS = "agreed-task";

    private final AgreedTable table;
    private final AgreedTrail trail;
    private final Processes processes;
    private final CurrentActor currentActor;
    private final Clock clock;

    AgreeTasks(AgreedTable table, AgreedTrail trail, Processes processes, CurrentActor currentActor, Clock clock) {
        this.table = table;
        this.trail = trail;
        this.processes = processes;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** Returns the action items by agenda item, in the order in which they were agreed. */
    public List<AgreedTask> of(UUID minutes) {
        return table.of(minutes);
    }

    /**
     * @param minutes locked
     * @return whether anything changed
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(Minutes minutes, int point, List<Agreed> wanted) {
        List<Agreed> fresh = new ArrayList<>(wanted);
        List<AgreedTask> gone = table.of(minutes.id()).stream()
                .filter(it -> it.point() == point)
                .filter(it -> !fresh.remove(it.what()))
                .toList();
        gone.forEach(it -> drop(it));
        fresh.forEach(it -> begin(minutes, point, it));
        return !gone.isEmpty() || !fresh.isEmpty();
    }

    private void begin(Minutes minutes, int point, Agreed what) {
        AgreedTask task = new AgreedTask(
                UUID.randomUUID(),
                minutes.id(),
                minutes.body(),
                point,
                what,
                what.person() == null ? minutes.secretary() : what.person(),
                clock.instant(),
                AgreedStatus.OPEN,
                null);
        table.add(task);
        trail.agreed(task);
        processes.start(PROCESS, task.id().toString(), Map.of());
    }

    private void drop(AgreedTask task) {
        Instant now = clock.instant();
        table.settle(task.id(), AgreedStatus.DROPPED, new AgreedTask.Outcome(null, currentActor.person(), now));
        trail.dropped(task, now);
        processes.tell("council.agreed-task-dropped", PROCESS, task.id().toString(), Map.of());
    }
}
