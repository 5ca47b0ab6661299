package org.hito.creation.direction.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.team.DirectorChangeKind;
import org.jspecify.annotations.Nullable;

/**
 * Who directs an initiative.
 *
 * @param standIn the acting director, or null if there is none
 * @param until the acting director's last day
 * @param named all successors and acting directors, newest first
 * @param may the actions that the user may take now: {@code name}, {@code end-stand-in}
 */
public record DirectionJson(
        String initiative,
        String name,
        PersonJson director,
        @Nullable PersonJson standIn,
        @Nullable LocalDate until,
        List<NamedJson> named,
        List<String> may) {

    public record PersonJson(String username, String displayName) {}

    /** @param ended when an acting director's term ended; null while it lasts, and for a successor */
    public record NamedJson(
            DirectorChangeKind kind,
            PersonJson person,
            PersonJson insteadOf,
            Instant since,
            @Nullable LocalDate until,
            @Nullable Instant ended) {}
}
