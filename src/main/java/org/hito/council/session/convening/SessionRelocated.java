package org.hito.council.session.convening;

import java.util.UUID;
import org.hito.council.session.SessionStatus;

/** Event: the room or the video link of a session changed, and its date did not. */
public record SessionRelocated(UUID session, SessionStatus status) {}
