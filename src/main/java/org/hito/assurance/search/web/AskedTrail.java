package org.hito.assurance.search.web;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.assurance.search.TrailSearch;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.util.UriUtils;

/**
 * The query parameters of the audit log search. Empty fields do not filter.
 *
 * @param reading whether to include reads by auditors
 * @param about the id of the record or person that the entries concern
 */
record AskedTrail(
        @Nullable String words,
        @Nullable String kind,
        @Nullable String person,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to,
        @Nullable Boolean reading,
        @Nullable UUID about) {

    TrailSearch.Asked asked() {
        return new TrailSearch.Asked(
                some(words), some(kind), some(person), from, to, Boolean.TRUE.equals(reading), about);
    }

    /** The same criteria as a query string. */
    String query() {
        TrailSearch.Asked asked = asked();
        Map<String, Object> values = new LinkedHashMap<>();
        put(values, "words", asked.words());
        put(values, "kind", asked.kind());
        put(values, "person", asked.person());
        put(values, "from", from);
        put(values, "to", to);
        put(values, "reading", asked.reading() ? true : null);
        put(values, "about", about);
        return values.entrySet().stream()
                .map(it -> it.getKey() + "=" + UriUtils.encode(String.valueOf(it.getValue()), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    private static void put(Map<String, Object> values, String name, @Nullable Object value) {
        if (value != null) {
            values.put(name, value);
        }
    }

    private static @Nullable String some(@Nullable String typed) {
        return typed == null || typed.isBlank() ? null : typed.strip();
    }
}
