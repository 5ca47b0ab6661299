package org.hito.council.session.proposal;

import java.time.Instant;
import java.util.UUID;

/**
 * A request to put a matter on its body's next agenda.
 *
 * @param person who proposed it
 * @param name that person's display name
 */
public record AgendaProposal(UUID item, UUID person, String name, Instant at) {}
