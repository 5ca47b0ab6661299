package org.hito.notification;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event in the outbox that may cause notifications.
 *
 * @param subject the id of the record concerned
 * @param facts values that its module cannot provide later
 * @param actor the user who caused it and need not be notified, or null
 */
public record OutboxEvent(
        UUID id,
        String kind,
        String subject,
        Map<String, String> facts,
        @Nullable UUID actor,
        Instant at) {

    public String fact(String name) {
        String fact = facts.get(name);
        if (fact == null) {
            throw new IllegalStateException("An occasion of kind " + kind + " has no " + name);
        }
        return fact;
    }
}
