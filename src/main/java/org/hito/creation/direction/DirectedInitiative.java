package org.hito.creation.direction;

import org.hito.initiative.Initiative;

/**
 * Wraps an initiative for the commands that change its director or team. It is a type of its own because
 * administrators, who otherwise see only an initiative's name, may load it too.
 */
public record DirectedInitiative(Initiative initiative) {}
