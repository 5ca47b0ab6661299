package org.hito.identity;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.HttpMethod;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * A part of the REST API to which an API token can be limited. Endpoints that belong to no area can be called only with
 * a token that is not limited to areas.
 */
public enum TokenArea {
    TABLES("/tables/**"),
    FINANCE(
            "/contributions/**",
            "/charges/**",
            "/projects/*/spendings",
            "/initiatives/*/expenses",
            "/initiatives/*/funding/**",
            "/initiatives/*/movements/**",
            "/movements/**",
            "/records/{type:contribution|movement|payment|statement|write-off}/**",
            "/actors/*/contributions",
            "/actors/*/statement*",
            "/actors/*/statements/**",
            "GET /initiatives",
            "GET /projects",
            "GET /actors",
            "POST /documents",
            "GET /forms/{form:record-(?:contribution|receipt|spending|payment)|(?:spend|refund|transfer)-contribution}"),
    INDICATORS(
            "GET /indicators/*",
            "/indicators/*/measurements",
            "GET /initiatives/*/indicators",
            "/initiatives/*/measurements*/**",
            "GET /initiatives",
            "POST /documents"),
    ORGANISATIONS(
            "/actors",
            "/actors/*",
            "/actors/*/activity-codes",
            "/actors/*/contacts",
            "GET /forms/{form:register-actor|record-contact}"),
    EVENTS("/events", "/event-types"),
    WEBHOOKS("/webhooks/**", "/event-types");

    /** Every token may ask whose it is. */
    private static final RequestMatcher OWNER = matcher("GET /me");

    @SuppressWarnings("ImmutableEnumChecker") // List.of and its matchers never change
    private final List<RequestMatcher> routes;

    /** @param routes path patterns below {@code /api}, with a method in front if only that one is allowed */
    TokenArea(String... routes) {
        this.routes = Stream.of(routes).map(TokenArea::matcher).toList();
    }

    /** Whether one of the areas contains the request's route. */
    public static boolean covers(Collection<TokenArea> areas, HttpServletRequest request) {
        return OWNER.matches(request)
                || areas.stream().flatMap(it -> it.routes.stream()).anyMatch(it -> it.matches(request));
    }

    private static RequestMatcher matcher(String route) {
        int path = route.indexOf('/');
        HttpMethod method =
                path == 0 ? null : HttpMethod.valueOf(route.substring(0, path).strip());
        return PathPatternRequestMatcher.pathPattern(method, "/api" + route.substring(path));
    }
}
