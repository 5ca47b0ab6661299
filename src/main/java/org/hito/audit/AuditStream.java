package org.hito.audit;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A chain of entries of its own, so that writers do not wait for strangers. */
public record AuditStream(String name) {

    private static final String INITIATIVE = "initiative:";

    /** Sign-ins, people, reads, refusals. */
    public static final AuditStream SYSTEM = new AuditStream("system");

    /** What forms and models are: short, so that whoever proves by which one something was asked can bring all of it. */
    public static final AuditStream MODELS = new AuditStream("models");

    /** Everything about an initiative, its rounds, ballots and projects included. */
    public static AuditStream initiative(UUID id) {
        return new AuditStream(INITIATIVE + id);
    }

    /** The initiative that it is about, if it is about one. */
    public Optional<UUID> initiative() {
        return name.startsWith(INITIATIVE)
                ? Optional.of(UUID.fromString(name.substring(INITIATIVE.length())))
                : Optional.empty();
    }

    /** The initiative's stream, or the system's if there is no initiative. */
    public static AuditStream initiativeOrSystem(@Nullable UUID initiative) {
        return initiative == null ? SYSTEM : initiative(initiative);
    }

    /** The initiative's stream, or the body's if there is no initiative. */
    public static AuditStream initiativeOrBody(@Nullable UUID initiative, UUID body) {
        return initiative == null ? body(body) : initiative(initiative);
    }

    /** Seats and rules of a body. */
    public static AuditStream body(UUID id) {
        return new AuditStream("body:" + id);
    }
}
