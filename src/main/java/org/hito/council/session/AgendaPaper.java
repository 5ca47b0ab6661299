package org.hito.council.session;

import java.util.UUID;

/**
 * A file that members read before a point of an agenda, without its content.
 *
 * @param size bytes
 * @param sha256 hex
 */
public record AgendaPaper(UUID id, UUID item, String name, String mediaType, long size, String sha256) {}
