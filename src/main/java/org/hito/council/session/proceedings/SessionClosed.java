package org.hito.council.session.proceedings;

import java.time.Instant;
import java.util.UUID;

/** Event: a session ended. Published in the closing transaction, with the session's row locked. */
public record SessionClosed(UUID session, UUID body, Instant at) {}
