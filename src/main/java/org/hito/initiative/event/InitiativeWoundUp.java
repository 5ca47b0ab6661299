package org.hito.initiative.event;

import java.util.UUID;

/**
 * Published when an operating initiative is closed by its council's decision. {@link InitiativeClosed} and
 * {@link InitiativeWithdrawn} are published after it.
 */
public record InitiativeWoundUp(UUID initiative) {}
