package org.hito.integration.webhook;

/** Why an attempt failed. Messages of exceptions and bodies of responses are not stored, because they may repeat the URL. */
public enum DeliveryFailure {
    HTTP_STATUS,
    REDIRECT,
    TIMEOUT,
    TLS,
    UNKNOWN_HOST,
    PRIVATE_ADDRESS,
    CONNECTION
}
