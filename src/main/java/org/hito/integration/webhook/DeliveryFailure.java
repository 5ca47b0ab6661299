package org.hito.integration.webhook;

/** Why a webhook request failed. Exception messages and response bodies are not stored, because they may repeat the URL. */
public enum DeliveryFailure {
    HTTP_STATUS,
    REDIRECT,
    TIMEOUT,
    TLS,
    UNKNOWN_HOST,
    PRIVATE_ADDRESS,
    CONNECTION
}
