package org.hito.workflow.teamwork;

import java.util.UUID;

/** A team member who can be mentioned. */
public record Colleague(UUID id, String username, String displayName) {}
