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
        @Nullable String status) {

    /** The line below the title. */
    public String details(@Nullable String formattedDay) {
        return Stream.of(note, formattedDay, initiativeName)
                .filter(it -> it != null && !it.isEmpty())
                .collect(Collectors.joining(" · "));
    }
}
