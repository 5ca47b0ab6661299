package org.hito.council.session.reminder;

import java.util.UUID;

/** Published in the transaction in which an officer reminds the members whose vote is missing. */
public record VotersReminded(UUID round, UUID item) {}
