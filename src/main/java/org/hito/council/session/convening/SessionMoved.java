package org.hito.council.session.convening;

import java.time.Instant;
import java.util.UUID;

/** Event: a session was rescheduled; {@code from} is its previous time. Published in the same transaction. */
public record SessionMoved(UUID session, UUID body, Instant from) {}
