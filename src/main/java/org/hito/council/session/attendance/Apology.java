package org.hito.council.session.attendance;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A seat holder's apology for absence, sent before a session. */
public record Apology(UUID seat, UUID person, @Nullable String grounds) {}
