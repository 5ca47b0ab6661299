package org.hito.project.gate;

import org.hito.project.register.GatesByTwo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Reassigns open gate tasks to their current deciders every hour, and at startup because the settings may have changed. */
@Component
class GateClock {

    private static final Logger LOG = LoggerFactory.getLogger(GateClock.class);

    private final PassOnGates passOn;
    private final GatesByTwo byTwo;

    GateClock(PassOnGates passOn, GatesByTwo byTwo) {
        this.passOn = passOn;
        this.byTwo = byTwo;
    }

    @EventListener
    void start(ApplicationReadyEvent event) {
        byTwo.trouble()
                .ifPresent(it -> LOG.warn("hito.projects.gate-decider={} is left aside: {}", byTwo.name(), it.words()));
    }

    @Scheduled(fixedDelayString = "1h")
    void passOnGates() {
        passOn.execute();
    }
}
