package org.hito.annulment;

import java.util.UUID;

/**
 * A record that stays although the import that brought it is annulled.
 *
 * @param path its page
 * @param reason CHANGED, USED or REFUSED
 */
public record KeptRecord(String type, UUID id, String title, String path, String reason) {}
