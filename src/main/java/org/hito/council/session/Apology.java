package org.hito.council.session;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The holder of a seat said before a session that they cannot come. */
public record Apology(UUID seat, UUID person, @Nullable String grounds) {}
