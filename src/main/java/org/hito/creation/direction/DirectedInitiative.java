package org.hito.creation.direction;

import org.hito.initiative.Initiative;

/** The subject of the commands that change who directs an initiative. Administrators, who see only its name, can load it too. */
public record DirectedInitiative(Initiative initiative) {}
