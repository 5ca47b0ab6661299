package org.hito.firms.deal;

import java.time.Instant;
import java.util.UUID;
import org.hito.firms.need.Need;

/** An agreement between two parties at a firm event to follow up. */
public record AgreedContact(UUID id, Need.Firm firm, Counterparty other, String agreed, Instant at) {}
