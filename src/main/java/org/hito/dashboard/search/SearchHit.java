package org.hito.dashboard.search;

import java.time.LocalDate;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One record that a search found.
 *
 * @param url null for an initiative of which the user may see only the name
 * @param status a constant with the text {@code status.<constant>}
 * @param snippet the sentence of a passage with the search words; null for any other result
 */
public record SearchHit(
        String type,
        UUID id,
        String title,
        @Nullable String url,
        @Nullable UUID initiative,
        @Nullable String initiativeName,
        @Nullable String note,
        @Nullable LocalDate day,
        @Nullable String status,
        @Nullable String snippet) {

    /** A record that was found by its name or title. */
    static SearchHit named(
            String type,
            UUID id,
            String title,
            @Nullable String url,
            @Nullable UUID initiative,
            @Nullable String initiativeName,
            @Nullable String note,
            @Nullable LocalDate day,
            @Nullable String status) {
        return new SearchHit(type, id, title, url, initiative, initiativeName, note, day, status, null);
    }

    SearchHit as(String group) {
        return new SearchHit(group, id, title, url, initiative, initiativeName, note, day, status, snippet);
    }

    /** The line below the title. */
    public String details(@Nullable String formattedDay) {
        return Stream.of(note, formattedDay, initiativeName)
                .filter(it -> it != null && !it.isEmpty())
                .collect(Collectors.joining(" · "));
    }
}
