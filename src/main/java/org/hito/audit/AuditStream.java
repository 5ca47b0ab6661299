package org.hito.audit;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A separate hash chain within the audit log, so that unrelated writers do not block each other. */
public record AuditStream(String name) {

    private static final String INITIATIVE = "initiative:";

    /** Sign-ins, people, reads and rejected requests. */
    public static final AuditStream SYSTEM = new AuditStream("system");

    /** The hashes of forms and models. The stream is short, so that a proof of which version was used can include all of it. */
    public static final AuditStream MODELS = new AuditStream("models");

    /** Everything about an initiative, its rounds, ballots and projects included. */
    public static AuditStream initiative(UUID id) {
        return new AuditStream(INITIATIVE + id);
    }

    /** The stream's initiative, if it has one. */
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
