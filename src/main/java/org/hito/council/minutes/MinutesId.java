package org.hito.council.minutes;

import java.util.UUID;

/** The result of a command that creates minutes. The API returns those minutes. */
public record MinutesId(UUID id) {}
