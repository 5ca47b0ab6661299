package org.hito.council.decision.web;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.council.decision.DecisionFilter;
import org.hito.council.rule.Outcome;
import org.hito.platform.Ids;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponentsBuilder;

/** The raw query parameters that filter the decision register. Empty values are ignored. */
record DecisionQuery(
        @Nullable String body,
        @Nullable String initiative,
        @Nullable String outcome,
        @Nullable String from,
        @Nullable String to,
        @Nullable String q,
        @Nullable String review) {

    /** Replaces a malformed id, so that the filter matches nothing. */
    private static final UUID NOTHING = new UUID(0, 0);

    DecisionFilter filter() {
        LocalDate first = day(from, "from");
        LocalDate last = day(to, "to");
        return new DecisionFilter(
                id(body),
                id(initiative),
                constant(Outcome.values(), outcome, "outcome"),
                first,
                last,
                q == null || q.isBlank() ? null : q.strip(),
                constant(DecisionFilter.Review.values(), review, "review"));
    }

    /** Returns the non-empty parameters, for the audit log and for links. */
    Map<String, String> parameters() {
        Map<String, String> queryParameters = new LinkedHashMap<>();
        put(queryParameters, "body", body);
        put(queryParameters, "initiative", initiative);
        put(queryParameters, "outcome", outcome);
        put(queryParameters, "from", from);
        put(queryParameters, "to", to);
        put(queryParameters, "q", q);
        put(queryParameters, "review", review);
        return queryParameters;
    }

    /** Returns the parameters as a query string, without the question mark. */
    String query() {
        UriComponentsBuilder query = UriComponentsBuilder.newInstance();
        parameters().forEach((name, value) -> query.queryParam(name, "{" + name + "}"));
        String built = query.encode().buildAndExpand(parameters()).toUriString();
        return built.isEmpty() ? "" : built.substring(1);
    }

    private static void put(Map<String, String> queryParameters, String name, @Nullable String value) {
        if (value != null && !value.isBlank()) {
            queryParameters.put(name, value.strip());
        }
    }

    private static @Nullable UUID id(@Nullable String value) {
        return value == null || value.isBlank() ? null : Ids.find(value.strip()).orElse(NOTHING);
    }

    private static @Nullable LocalDate day(@Nullable String value, String name) {
        if (value == null || value.isBlank()) {
            return null;
        }
        try {
            LocalDate day = LocalDate.parse(value.strip());
            if (day.getYear() < 1 || day.getYear() > 9999) {
                throw new BadInput("problem.bad-day", name);
            }
            return day;
        } catch (DateTimeParseException notDay) {
            throw new BadInput("problem.bad-day", name);
        }
    }

    private static <E extends Enum<E>> @Nullable E constant(E[] among, @Nullable String value, String name) {
        if (value == null || value.isBlank()) {
            return null;
        }
        return Arrays.stream(among)
                .filter(it -> it.name().equals(value.strip()))
                .findFirst()
                .orElseThrow(() -> new BadInput("problem.bad-choice", name, String.join(", ", names(among))));
    }

    private static <E extends Enum<E>> Iterable<String> names(E[] among) {
        return Arrays.stream(among).map(Enum::name).toList();
    }
}
