package org.hito.council.session;

import java.util.UUID;

/** Event: the room or the video link of a session changed, and its date did not. */
public record SessionRelocated(UUID session, SessionStatus status) {}
