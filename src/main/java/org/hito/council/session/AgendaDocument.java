package org.hito.council.session;

import java.util.UUID;

/**
 * The metadata of a file attached to an agenda item.
 *
 * @param size bytes
 * @param sha256 hex
 */
public record AgendaDocument(UUID id, UUID item, String name, String mediaType, long size, String sha256) {}
