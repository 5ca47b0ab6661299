package org.hito.firms.deal;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The buyer in a firm's sale, or the party with which a firm agreed at an event to follow up.
 *
 * @param id null if it is not a registered organisation
 */
@Schema(name = "Party")
public record Counterparty(@Nullable UUID id, String name) {}
