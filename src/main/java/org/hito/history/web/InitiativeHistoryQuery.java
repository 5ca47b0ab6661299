package org.hito.history.web;

import java.time.LocalDate;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.history.InitiativeHistory.Filter;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.util.UriComponentsBuilder;

/** The query parameters that filter an initiative's history page and its exports. Empty fields do not filter. */
record InitiativeHistoryQuery(
        @Nullable UUID person,
        @Nullable String kind,
        @Nullable Phase phase,

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate since) {

    Filter filter(CommunityCalendar calendar, boolean newestFirst) {
        return new Filter(
                person == null ? null : Set.of(person),
                kind == null || kind.isEmpty() ? null : kind,
                phase,
                since == null ? null : calendar.startOf(since),
                newestFirst);
    }

    boolean filtered() {
        return Stream.of(person, phase, since).anyMatch(Objects::nonNull) || kind != null && !kind.isEmpty();
    }

    /** Returns the filter as a query string with its leading question mark, or an empty string. */
    String query() {
        UriComponentsBuilder address = UriComponentsBuilder.newInstance();
        if (person != null) {
            address.queryParam("person", person);
        }
        if (kind != null && !kind.isEmpty()) {
            address.queryParam("kind", kind);
        }
        if (phase != null) {
            address.queryParam("phase", phase);
        }
        if (since != null) {
            address.queryParam("since", since);
        }
        return address.encode().toUriString();
    }
}
