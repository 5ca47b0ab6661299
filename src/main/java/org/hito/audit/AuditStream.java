package org.hito.audit;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A separate hash chain within the audit log, so that unrelated writers do not block each other. */
public record AuditStream(String name) {

    /** Precedes the id in the name of an initiative's stream. */
    public static final String INITIATIVE_PREFIX = "initiative:";

    /** Precedes the id in the name of a body's stream. */
    public static final String BODY_PREFIX = "body:";

    /** Sign-ins, people, reads and rejected requests. */
    public static final AuditStream SYSTEM = new AuditStream("system");

    /** The hashes of forms and models. The stream is short, so that a proof of which version was used can include all of it. */
    public static final AuditStream MODELS = new AuditStream("models");

    /** Everything about an initiative, its rounds, ballots and projects included. */
    public static AuditStream initiative(UUID id) {
        return new AuditStream(INITIATIVE_PREFIX + id);
    }

    /** The stream's initiative, if it has one. */
    public Optional<UUID> initiative() {
        return name.startsWith(INITIATIVE_PREFIX)
                ? Optional.of(UUID.fromString(name.substring(INITIATIVE_PREFIX.length())))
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
        return new AuditStream(BODY_PREFIX + id);
    }
}
