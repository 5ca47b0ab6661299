package org.hito.council.minutes;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Whoever has an agreed task says what became of it. */
@Component
public class ReportAgreedTask {

    private final AgreedTable table;
    private final AgreedTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    ReportAgreedTask(AgreedTable table, AgreedTrail trail, CurrentActor currentActor, Clock clock) {
        this.table = table;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** Whose task it is the inbox says. */
    Permission permission(AgreedTask task) {
        return Permission.granted()
                .unless(task.status() != AgreedStatus.OPEN, () -> StateMoved.slip("problem.agreed-task-settled"));
    }

    /** For whoever has its task. */
    public AgreedTask ofTask(UUID id) {
        return table.get(id);
    }

    /** What is to be done, for whoever has their tasks. */
    public Map<UUID, String> texts(Collection<UUID> ids) {
        return table.texts(ids);
    }

    @Transactional
    public void execute(UUID id, boolean done, String told) {
        AgreedTask task = table.lock(id);
        permission(task).require();
        AgreedStatus status = done ? AgreedStatus.DONE : AgreedStatus.NOT_DONE;
        Instant now = clock.instant();
        table.settle(id, status, new AgreedTask.Outcome(told, currentActor.person(), now));
        trail.reported(task, status, told, now);
    }
}
