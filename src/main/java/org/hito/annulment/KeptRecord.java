package org.hito.annulment;

import java.util.UUID;

/**
 * An imported record that was not removed when its import was annulled (undone), and the reason.
 *
 * @param path its page
 * @param reason CHANGED, USED or REFUSED
 */
public record KeptRecord(String type, UUID id, String title, String path, String reason) {}
