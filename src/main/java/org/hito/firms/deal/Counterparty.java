package org.hito.firms.deal;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The other party of an agreed contact or a deal.
 *
 * @param id null if it is not in the register
 */
@Schema(name = "Party")
public record Counterparty(@Nullable UUID id, String name) {}
