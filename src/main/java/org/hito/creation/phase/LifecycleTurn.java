package org.hito.creation.phase;

import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.hito.council.round.RoundsOfInitiative;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.workflow.engine.Processes;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** The steps that all changes of an initiative's status share: locking in the right order, and notifying modules and the process. */
@Component
public class LifecycleTurn {

    private final RoundsOfInitiative rounds;
    private final Initiatives initiatives;
    private final Processes processes;
    private final ApplicationEventPublisher events;

    LifecycleTurn(
            RoundsOfInitiative rounds, Initiatives initiatives, Processes processes, ApplicationEventPublisher events) {
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.processes = processes;
        this.events = events;
    }

    /** Changes the initiative after its open rounds have been locked: that is the order everywhere. */
    public <T> T change(UUID initiative, Function<Initiative, T> change) {
        rounds.lockOpen(initiative);
        return initiatives.change(initiative, change);
    }

    /** Tells the other modules. */
    public void announce(Object event) {
        events.publishEvent(event);
    }

    /** Tells the process, after everybody else. */
    public void move(UUID initiative, String message) {
        processes.tell(message, PhaseModels.LIFECYCLE, initiative.toString(), Map.of());
    }
}
