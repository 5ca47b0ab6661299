package org.hito.firms.deal;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The other side of a contact or a deal.
 *
 * @param id null for somebody whom the register does not know
 */
public record Party(@Nullable UUID id, String name) {}
