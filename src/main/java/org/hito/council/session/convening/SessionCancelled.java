package org.hito.council.session.convening;

import java.util.UUID;

/** Event: a session was cancelled. Published in the cancelling transaction. */
public record SessionCancelled(UUID session, UUID body) {}
