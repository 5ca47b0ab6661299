package org.hito.council.minutes;

import java.util.UUID;

/** The result of a command that changes the draft of minutes. The API returns that draft. */
public record DraftId(UUID minutes) {}
