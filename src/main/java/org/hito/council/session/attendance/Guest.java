package org.hito.council.session.attendance;

import java.util.UUID;

/**
 * A guest without a seat who attends for one agenda item.
 *
 * @param number of the agenda item
 * @param item its matter
 * @param name with the guest's role, as it appears in the minutes
 */
public record Guest(UUID id, int number, UUID item, String name) {}
