package org.hito.council.minutes;

import java.util.UUID;

/**
 * The id of minutes that a command has created. When a command returns it, the REST API responds with those minutes.
 */
public record MinutesId(UUID id) {}
