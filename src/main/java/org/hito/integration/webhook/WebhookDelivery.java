package org.hito.integration.webhook;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One event for one webhook, with the result of the latest attempt.
 *
 * @param eventId also the {@code webhook-id} header of every attempt
 * @param failingSince when the current series of retries began
 * @param httpStatus null if the receiver did not answer
 */
public record WebhookDelivery(
        UUID id,
        @JsonIgnore long seq,
        String eventId,
        String eventType,
        String body,
        Instant createdAt,
        DeliveryState state,
        int attempts,
        @Nullable Instant lastAttemptAt,
        @Nullable Instant nextAttemptAt,
        @Nullable Instant failingSince,
        @Nullable Integer httpStatus,
        @Nullable DeliveryFailure failure) {

    public enum DeliveryState {
        PENDING,
        DELIVERED,
        FAILED
    }
}
