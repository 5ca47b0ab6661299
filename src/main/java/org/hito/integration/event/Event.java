package org.hito.integration.event;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * One event in the feed that other systems poll or receive by webhook.
 *
 * @param position increases from event to event, but not in steps of one
 * @param ids the records that it concerns, such as {@code initiative} and {@code project}
 * @param path the page of the record
 */
public record Event(long position, UUID id, String type, Instant at, Map<String, String> ids, String path) {}
