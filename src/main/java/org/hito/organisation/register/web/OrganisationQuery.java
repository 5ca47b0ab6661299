package org.hito.organisation.register.web;

import io.swagger.v3.oas.annotations.Parameter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.OrganisationFilter;
import org.hito.platform.Ids;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponentsBuilder;

/** The raw query parameters of a search for organisations. Empty values are ignored. */
public record OrganisationQuery(
        @Nullable String q,
        @Nullable String kind,
        @Nullable String size,
        @Nullable String municipality,
        @Nullable String initiative,

        @Parameter(
                description = "The whole tax id, with or without dots and check digit. Finds at most one organisation")
        @Nullable
        String taxId) {

    /** Replaces a malformed initiative id, and matches no organisation. */
    private static final UUID NOTHING = new UUID(0, 0);

    public OrganisationFilter filter() {
        return new OrganisationFilter(
                text(q),
                EnumParser.ofNullable(ActorKind.values(), text(kind)),
                EnumParser.ofNullable(FirmSize.values(), text(size)),
                text(municipality),
                text(initiative).isEmpty() ? null : Ids.find(text(initiative)).orElse(NOTHING),
                taxId);
    }

    /** The non-empty parameters, for the audit log and for links. */
    public Map<String, String> told() {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("q", text(q));
        parameters.put("kind", text(kind));
        parameters.put("size", text(size));
        parameters.put("municipality", text(municipality));
        parameters.put("initiative", text(initiative));
        parameters.values().removeIf(String::isEmpty);
        if (taxId != null) {
            // An empty tax id matches nobody, so it stays.
            parameters.put("taxId", text(taxId));
        }
        return parameters;
    }

    /** The same as a query string, without the question mark. */
    public String query() {
        UriComponentsBuilder query = UriComponentsBuilder.newInstance();
        told().forEach((name, value) -> query.queryParam(name, "{" + name + "}"));
        String built = query.encode().buildAndExpand(told()).toUriString();
        return built.isEmpty() ? "" : built.substring(1);
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value.strip();
    }
}
