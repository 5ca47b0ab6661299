package org.hito.council.minutes;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.IdentityCheck;
import org.jspecify.annotations.Nullable;

/**
 * The numbered minutes of a session or written vote, with their approval and signatures.
 *
 * @param number consecutive within the body
 * @param session the session that they record, or null
 * @param round the written vote that they record, or null
 * @param corrects the minutes that these correct, or null
 * @param chair who presided, and signs
 * @param secretary who took the minutes, and signs
 * @param about when the session began, or when the correction was written
 * @param spanish the official text
 * @param english its translation
 * @param digest SHA-256 (hex) of the canonical JSON (RFC 8785) of the Spanish text
 * @param signatures in the order in which they were given
 * @param checkpoint the audit log's latest signed checkpoint at the second signature, or null
 */
public record Minutes(
        UUID id,
        UUID body,
        int number,
        @Nullable UUID session,
        @Nullable UUID round,
        @Nullable Link corrects,
        UUID chair,
        UUID secretary,
        Instant about,
        MinutesText spanish,
        MinutesText english,
        String digest,
        Instant draftedAt,
        MinutesStatus status,
        @Nullable Approval approval,
        List<Signature> signatures,
        List<Link> correctedBy,
        @Nullable String checkpoint) {

    /** Other minutes of the same body. */
    @Schema(name = "MinutesLink")
    public record Link(UUID id, int number) {}

    /**
     * @param by who presided, or the body's chair if the body approved them by a vote
     * @param round that vote, or null
     */
    public record Approval(UUID by, Instant at, @Nullable UUID round) {}

    /** @param statement what the person declared with it */
    public record Signature(SignsAs as, UUID person, String statement, Instant at, IdentityCheck identity) {}

    public MinutesText in(String language) {
        return language.equals("en") ? english : spanish;
    }

    public Optional<Signature> signature(SignsAs as) {
        return signatures.stream().filter(it -> it.as() == as).findFirst();
    }

    boolean signedBy(UUID person) {
        return signatures.stream().anyMatch(it -> it.person().equals(person));
    }
}
