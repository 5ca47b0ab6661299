package org.hito.integration.webhook;

/** The format of the request body that a webhook receives. */
public enum WebhookFormat {
    /** The event as the feed returns it. */
    CLOUDEVENTS("application/cloudevents+json"),
    /** A short notification for a Microsoft Teams workflow. */
    TEAMS("application/json");

    private final String mediaType;

    WebhookFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    String contentType() {
        return mediaType + "; charset=utf-8";
    }
}
