package org.hito.identity;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The person whom an API token authenticates. */
public record TokenHolder(
        PersonView person, TokenGrant grant, @Nullable Instant lastUsed) {}
