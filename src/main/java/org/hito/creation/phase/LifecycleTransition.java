package org.hito.creation.phase;

import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.workflow.engine.Processes;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * The shared steps of every change to an initiative's status, such as a hold or a withdrawal: taking the initiative's
 * lock, publishing the event, and sending a message to the BPMN process.
 */
@Component
public class LifecycleTransition {

    private final Initiatives initiatives;
    private final Processes processes;
    private final ApplicationEventPublisher events;

    LifecycleTransition(Initiatives initiatives, Processes processes, ApplicationEventPublisher events) {
        this.initiatives = initiatives;
        this.processes = processes;
        this.events = events;
    }

    /** Changes the initiative under its lock. */
    public <T> T change(UUID initiative, Function<Initiative, T> change) {

        return initiatives.change(initiative, change);
    }

    /** Publishes an event to the other modules. */
    public void announce(Object event) {
        events.publishEvent(event);
    }

    /** Sends a message to the lifecycle process; call it last. */
    public void move(UUID initiative, String message) {
        processes.sendMessage(message, PhaseModels.LIFECYCLE, initiative.toString(), Map.of());
    }
}
