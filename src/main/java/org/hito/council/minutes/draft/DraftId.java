package org.hito.council.minutes.draft;

import java.util.UUID;

/**
 * The id of draft minutes that a command has changed. When a command returns it, the REST API responds with that draft.
 */
public record DraftId(UUID minutes) {}
