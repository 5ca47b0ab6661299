package org.hito.workflow.migration;

import java.time.Instant;
import java.util.UUID;

/**
 * The record that an initiative does not have to do a step of its process, with the reason. For example, a new model
 * added the step before the initiative's current position, or it was done outside Hito.
 *
 * @param step its name in the model
 */
public record StepWaiver(UUID id, UUID initiative, String element, String step, String grounds, Instant at) {}
