package org.hito.creation.phase;

import java.util.Map;
import java.util.UUID;
import org.hito.workflow.engine.Processes;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * The shared steps of every change to an initiative's status, such as a hold or a withdrawal: publishing the
 * event and sending a message to the BPMN process.
 */
@Component
public class LifecycleTransition {

    private final Processes processes;
    private final ApplicationEventPublisher events;

    LifecycleTransition(Processes processes, ApplicationEventPublisher events) {
        this.processes = processes;
        this.events = events;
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
