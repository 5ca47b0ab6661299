package org.hito.assurance.finding;

import java.util.UUID;

/**
 * Somebody else answers a finding from now on.
 *
 * @param from whoever answered it until then
 * @param to whoever does now
 * @param stillRead whether the first one had answered it, and so reads it as before
 */
public record FindingHandedOn(UUID finding, String title, UUID from, UUID to, boolean stillRead) {}
