package org.hito.initiative.event;

import java.util.UUID;

/** An initiative was marked as a trial. Published in that transaction, after it was closed. */
public record MarkedAsTrial(UUID initiative) {}
