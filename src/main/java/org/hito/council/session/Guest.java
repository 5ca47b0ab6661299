package org.hito.council.session;

import java.util.UUID;

/**
 * Somebody without a seat who comes for one point.
 *
 * @param number of the point
 * @param item what the point is about
 * @param name with what the person is, as it stands in the minutes
 */
public record Guest(UUID id, int number, UUID item, String name) {}
