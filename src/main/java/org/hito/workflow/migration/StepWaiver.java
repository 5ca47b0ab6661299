package org.hito.workflow.migration;

import java.time.Instant;
import java.util.UUID;

/**
 * A new step that a migrated initiative does not have to do.
 *
 * @param step its name in the model
 */
public record StepWaiver(UUID id, UUID initiative, String element, String step, String grounds, Instant at) {}
