package org.hito.platform.lock;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Reports code that breaks a rule of ADR 23. The work goes on, and a listener in the tests makes it fail. */
@Component
public class LockRules {

    private static final Logger LOG = LoggerFactory.getLogger(LockRules.class);

    /** Published each time that a rule is broken. */
    public record Broken(Rule rule, String description) {}

    public enum Rule {
        LOCK_BEFORE_CHANGE,
        QUEUE_BEFORE_SECOND_CONNECTION
    }

    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final ApplicationEventPublisher events;

    LockRules(ApplicationEventPublisher events) {
        this.events = events;
    }

    void broken(Rule rule, String description) {
        events.publishEvent(new Broken(rule, description));
        if (logged.add(description)) {
            LOG.warn(
                    "{}. This is a defect in Hito; please report it.",
                    description,
                    new IllegalStateException(description));
        }
    }
}
