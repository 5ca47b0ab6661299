package org.hito.assurance.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * An auditor's request for a correction or explanation.
 *
 * @param number sequential within the community, without gaps
 * @param entry the audit entry that it concerns, as stream and number, or null
 * @param owner the person who must answer
 * @param steps the answers and the auditor's responses, oldest first
 */
public record Finding(
        UUID id,
        int number,
        String title,
        String words,
        @Nullable String entry,
        UUID owner,
        LocalDate due,
        UUID writer,
        Instant writtenAt,
        List<Step> steps) {

    public enum Status {
        OPEN,
        ANSWERED,
        CLOSED
    }

    public enum Action {
        ANSWERED(Status.ANSWERED),
        /** The auditor returned the answer as incomplete. */
        RETURNED(Status.OPEN),
        CLOSED(Status.CLOSED);

        private final Status then;

        Action(Status then) {
            this.then = then;
        }
    }

    @Schema(name = "FindingStep")
    public record Step(Action act, String words, UUID person, Instant at) {}

    @JsonProperty
    public Status status() {
        return steps.isEmpty() ? Status.OPEN : steps.getLast().act().then;
    }

    /** Whether the person owns the finding or has answered it. */
    boolean involves(UUID person) {
        return owner.equals(person)
                || steps.stream().anyMatch(it -> it.act == Action.ANSWERED && it.person.equals(person));
    }

    /** The answer that is under review or was accepted, or null while one is pending. */
    public @Nullable Step answer() {
        return status() == Status.OPEN
                ? null
                : steps.stream()
                        .filter(it -> it.act == Action.ANSWERED)
                        .reduce((earlier, later) -> later)
                        .orElse(null);
    }

    /** The page of the entry, or null. */
    public @Nullable String entryPath() {
        if (entry == null) {
            return null;
        }
        return entry.startsWith(AuditStream.INITIATIVE_PREFIX)
                ? "/initiatives/"
                        + entry.substring(AuditStream.INITIATIVE_PREFIX.length())
                                .replace("/", "/history/")
                : "/audit/streams/" + entry;
    }
}
