package org.hito.operation.continuity;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A policy, plan or government that backs an initiative.
 *
 * @param ends its last day
 * @param prepared how the initiative will continue without it; null if not recorded yet
 */
public record Backing(
        UUID id,
        UUID initiative,
        Kind kind,
        String name,
        LocalDate ends,
        @Nullable String prepared,
        @Nullable Instant preparedAt) {

    public enum Kind {
        POLICY,
        PLAN,
        GOVERNMENT
    }

    /** A derived backing without its own row. Its id is stable until its name or last day changes. */
    static Backing derived(UUID initiative, Kind kind, String name, LocalDate ends) {
        String identity = initiative + " " + kind + " " + name + " " + ends;
        return new Backing(
                UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)),
                initiative,
                kind,
                name,
                ends,
                null,
                null);
    }

    /** Whether it was entered by hand. The ids of the others are derived from their names. */
    public boolean added() {
        return !id.equals(derived(initiative, kind, name, ends).id);
    }

    Backing prepared(String how, Instant at) {
        return new Backing(id, initiative, kind, name, ends, how, at);
    }
}
