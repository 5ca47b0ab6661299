package org.hito.council.decision;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Event: a decision is due for review. Published once per review date, in the transaction that sends the notification.
 *
 * @param round the round that made the decision
 */
public record ReviewDue(
        UUID round, String title, UUID body, @Nullable UUID initiative, LocalDate due, String grounds) {}
