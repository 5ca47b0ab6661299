package org.hito.assurance.finding;

import java.util.UUID;

/**
 * The event that an auditor's finding was reassigned to another person, who must now answer it.
 *
 * @param from the previous owner
 * @param to the new owner
 * @param stillRead whether the previous owner had answered it, and so can still read it
 */
public record FindingReassigned(UUID finding, String title, UUID from, UUID to, boolean stillRead) {}
