package org.hito.notification.smtp;

/** Why a mail was not sent. The text {@code notification.failure.<NAME>} explains each reason and how to fix it. */
public enum FailureReason {
    NO_SERVER(Effect.ALL_WAIT),
    UNREACHABLE(Effect.ALL_WAIT),
    TLS_NOT_OFFERED(Effect.ALL_WAIT),
    TLS_FAILED(Effect.ALL_WAIT),
    CERTIFICATE(Effect.ALL_WAIT),
    TOKEN_UNREACHABLE(Effect.ALL_WAIT),
    TOKEN_REJECTED(Effect.ALL_WAIT),
    PASSWORD_REJECTED(Effect.ALL_WAIT),
    OAUTH2_REJECTED(Effect.ALL_WAIT),
    SIGN_IN_REQUIRED(Effect.ALL_WAIT),
    QUOTA(Effect.ALL_WAIT),
    RELAY_DENIED(Effect.WAIT),
    SENDER_REJECTED(Effect.ALL_WAIT),
    SERVER_BUSY(Effect.ALL_WAIT),
    DEFERRED(Effect.RETRY),
    RECIPIENT_REJECTED(Effect.REFUSE),
    MESSAGE_REJECTED(Effect.REFUSE);

    /** What the queue does after a failure. */
    public enum Effect {
        /** The server or the sender's account is at fault, so other mail would fail too. The whole queue pauses. */
        ALL_WAIT,
        /** The server's settings are at fault, but perhaps only for this recipient. This mail waits without a time limit. */
        WAIT,
        /** This mail is retried for a limited time. Other mail continues. */
        RETRY,
        /** This mail is not retried until an administrator asks for it. */
        REFUSE
    }

    private final Effect effect;

    FailureReason(Effect effect) {
        this.effect = effect;
    }

    public Effect effect() {
        return effect;
    }
}
