package org.hito.council.minutes;

import java.util.UUID;

/** Event: minutes were approved and now await the signatures of the chair and secretary. */
public record MinutesApproved(UUID minutes, UUID body) {}
