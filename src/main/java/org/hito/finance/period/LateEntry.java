package org.hito.finance.period;

import java.time.Instant;
import java.util.UUID;

/** Marks a receipt or an expense that was recorded after its project had ended. */
record LateEntry(UUID id, UUID initiative, UUID entry, String concept, String grounds, UUID person, Instant at) {}
