package org.hito.project.gate;

import org.hito.project.register.SeparationOfDuties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Reassigns open project review tasks to whoever must now decide them. It runs every hour, and at startup because the
 * settings may have changed.
 */
@Component
class GateReassignmentJob {

    private static final Logger LOG = LoggerFactory.getLogger(GateReassignmentJob.class);

    private final ReassignGates reassignGates;
    private final SeparationOfDuties separationOfDuties;

    GateReassignmentJob(ReassignGates reassignGates, SeparationOfDuties separationOfDuties) {
        this.reassignGates = reassignGates;
        this.separationOfDuties = separationOfDuties;
    }

    @EventListener
    void start(ApplicationReadyEvent event) {
        separationOfDuties
                .deciderProblem()
                .ifPresent(it -> LOG.warn(
                        "The setting hito.projects.gate-decider={} is ignored: {}",
                        separationOfDuties.name(),
                        it.words()));
    }

    @Scheduled(fixedDelayString = "1h")
    void passOnGates() {
        reassignGates.execute();
    }
}
