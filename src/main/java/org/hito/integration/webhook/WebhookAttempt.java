package org.hito.integration.webhook;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * The result of one HTTP request to a webhook's receiver.
 *
 * @param retryAfter the time before which the receiver wants no further request
 */
record WebhookAttempt(
        @Nullable Integer httpStatus,
        @Nullable DeliveryFailure failure,
        @Nullable Instant retryAfter) {

    static WebhookAttempt answered(int status, @Nullable Instant retryAfter) {
        return switch (status / 100) {
            case 2 -> new WebhookAttempt(status, null, null);
            case 3 -> new WebhookAttempt(status, DeliveryFailure.REDIRECT, retryAfter);
            default -> new WebhookAttempt(status, DeliveryFailure.HTTP_STATUS, retryAfter);
        };
    }

    static WebhookAttempt unanswered(DeliveryFailure failure) {
        return new WebhookAttempt(null, failure, null);
    }

    /** Whether the receiver has retired its address. */
    boolean gone() {
        return httpStatus != null && httpStatus == HttpStatus.GONE.value();
    }

    boolean succeeded() {
        return failure == null;
    }
}
