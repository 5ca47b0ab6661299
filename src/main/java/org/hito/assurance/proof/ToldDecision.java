package org.hito.assurance.proof;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * What a body was asked, as the proof of everything lists it, decided or not; its votes are read when they are written.
 *
 * @param round that decided, or the last one that ended where none did
 * @param body by its name
 * @param at when that round ended
 * @param outcome key of the word for what came of it
 * @param minutes that tell of it
 */
record ToldDecision(UUID round, UUID item, String body, String title, Instant at, String outcome, List<UUID> minutes) {}
