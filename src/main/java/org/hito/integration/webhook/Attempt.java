package org.hito.integration.webhook;

import org.jspecify.annotations.Nullable;

/** The result of one request to a receiver. */
record Attempt(@Nullable Integer httpStatus, @Nullable DeliveryFailure failure) {

    static Attempt answered(int status) {
        return switch (status / 100) {
            case 2 -> new Attempt(status, null);
            case 3 -> new Attempt(status, DeliveryFailure.REDIRECT);
            default -> new Attempt(status, DeliveryFailure.HTTP_STATUS);
        };
    }

    static Attempt unanswered(DeliveryFailure failure) {
        return new Attempt(null, failure);
    }

    boolean succeeded() {
        return failure == null;
    }
}
