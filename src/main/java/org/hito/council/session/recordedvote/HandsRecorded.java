package org.hito.council.session.recordedvote;

import java.util.UUID;

/** Event: a session has ended in which others recorded this person's votes by show of hands. */
public record HandsRecorded(UUID session, UUID person) {}
