package org.hito.operation.agreement;

import java.time.Instant;
import java.util.UUID;

/** One version of an initiative's members' agreement. */
record Agreement(UUID initiative, int version, String text, UUID person, Instant at) {}
