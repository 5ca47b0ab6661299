package org.hito.integration.webhook;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * The result of one HTTP request to a webhook's receiver.
 *
 * @param retryAfter the time before which the receiver wants no further request
 */
record Attempt(@Nullable Integer httpStatus, @Nullable DeliveryFailure failure, @Nullable Instant retryAfter) {

    static Attempt answered(int status, @Nullable Instant retryAfter) {
        return switch (status / 100) {
            case 2 -> new Attempt(status, null, null);
            case 3 -> new Attempt(status, DeliveryFailure.REDIRECT, retryAfter);
            default -> new Attempt(status, DeliveryFailure.HTTP_STATUS, retryAfter);
        };
    }

    static Attempt unanswered(DeliveryFailure failure) {
        return new Attempt(null, failure, null);
    }

    /** Whether the receiver has retired its address. */
    boolean gone() {
        return httpStatus != null && httpStatus == HttpStatus.GONE.value();
    }

    boolean succeeded() {
        return failure == null;
    }
}
