package org.hito.initiative;

import java.util.UUID;

/** Published when an operating initiative is closed as its council decided. The closed and withdrawn events follow. */
public record InitiativeWoundUp(UUID initiative) {}
