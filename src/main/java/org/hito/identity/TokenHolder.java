package org.hito.identity;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A person known by a token of the API. */
public record TokenHolder(PersonView person, TokenGrant grant, @Nullable Instant lastUsed) {}
