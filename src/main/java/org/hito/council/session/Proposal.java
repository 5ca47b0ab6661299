package org.hito.council.session;

import java.time.Instant;
import java.util.UUID;

/**
 * Somebody wants a matter on the next agenda of its body.
 *
 * @param person who proposed it
 * @param name the same as people call that person
 */
public record Proposal(UUID item, UUID person, String name, Instant at) {}
