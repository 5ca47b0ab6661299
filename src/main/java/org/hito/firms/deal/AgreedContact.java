package org.hito.firms.deal;

import java.time.Instant;
import java.util.UUID;
import org.hito.firms.need.Need;

/** Two that met at an encounter and go on with one another. */
public record AgreedContact(UUID id, Need.Firm firm, Party other, String agreed, Instant at) {}
