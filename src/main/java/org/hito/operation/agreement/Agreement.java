package org.hito.operation.agreement;

import java.time.Instant;
import java.util.UUID;

/** One version of the agreement that states the rights and duties of an initiative's member organisations. */
record Agreement(UUID initiative, int version, String text, UUID person, Instant at) {}
