package org.hito.assurance.search.web;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.assurance.search.AuditSearch;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.util.UriUtils;

/**
 * The query parameters of the audit log search. Empty fields do not filter.
 *
 * @param reading whether to include reads by auditors
 * @param about the id of the record or person that the entries concern
 */
record AuditSearchQuery(
        @Nullable String words,
        @Nullable String kind,
        @Nullable String person,

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate from,

        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate to,

        @Nullable Boolean reading,
        @Nullable UUID about) {

    AuditSearch.Criteria toCriteria() {
        return new AuditSearch.Criteria(
                blankToNull(words),
                blankToNull(kind),
                blankToNull(person),
                from,
                to,
                Boolean.TRUE.equals(reading),
                about);
    }

    /** The same criteria as a query string. */
    String query() {
        AuditSearch.Criteria criteria = toCriteria();
        Map<String, Object> values = new LinkedHashMap<>();
        put(values, "words", criteria.words());
        put(values, "kind", criteria.kind());
        put(values, "person", criteria.person());
        put(values, "from", from);
        put(values, "to", to);
        put(values, "reading", criteria.reading() ? true : null);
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

    private static @Nullable String blankToNull(@Nullable String typed) {
        return typed == null || typed.isBlank() ? null : typed.strip();
    }
}
