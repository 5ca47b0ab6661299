package org.hito.firms.deal;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The other party of an agreed contact or a deal.
 *
 * @param id null if it is not in the register
 */
public record Party(@Nullable UUID id, String name) {}
