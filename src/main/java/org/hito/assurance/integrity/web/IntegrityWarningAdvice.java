package org.hito.assurance.integrity.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.audit.record.KnownDifferences;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the field {@code integrityWarning} to API responses about records that are known to differ from the audit log. It
 * marks a response whose page would show a warning, the responses below such a record's path, and each such record in a
 * list. It marks only data that the caller receives anyway.
 */
@ControllerAdvice
class IntegrityWarningAdvice implements ResponseBodyAdvice<Object> {

    private static final String API = "/api";
    private static final String INTACT = "intact";
    private static final Pattern BELOW_RECORD = Pattern.compile("(/[^/]+/[0-9a-f-]{36})/.+");

    private final KnownDifferences known;
    private final CurrentUser currentUser;
    private final JsonMapper json;

    IntegrityWarningAdvice(KnownDifferences known, CurrentUser currentUser, JsonMapper json) {
        this.known = known;
        this.currentUser = currentUser;
        this.json = json;
    }

    @Override
    public boolean supports(MethodParameter method, Class<? extends HttpMessageConverter<?>> converter) {
        return !method.hasMethodAnnotation(ExceptionHandler.class);
    }

    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter method,
            MediaType type,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        if (!(body instanceof Record || body instanceof List || body instanceof ObjectNode)
                || known.current().isEmpty()
                || !HttpMethod.GET.equals(request.getMethod())
                || currentUser.get().person() == null
                || !(request instanceof ServletServerHttpRequest servlet)) {
            return body;
        }
        String path = RequestPaths.of(servlet.getServletRequest());
        return path.startsWith(API + "/") ? withWarnings(body, page(path)) : body;
    }

    /** The page that shows the same as an endpoint. */
    private static String page(String endpoint) {
        return endpoint.substring(API.length())
                .replaceFirst("/processes$", "/diagram")
                .replaceFirst("^(/initiatives/[^/]+)/times$", "$1/diagram/times");
    }

    private Object withWarnings(Object body, String page) {
        JsonNode tree = json.valueToTree(body);
        Set<String> changed = known.current().stream()
                .flatMap(it -> it.subject().stream())
                .map(UUID::toString)
                .collect(Collectors.toSet());
        List<ObjectNode> affected = new ArrayList<>();
        // A response with a verdict of its own, such as a dossier, does not inherit the warning.
        boolean inherited = !tree.has(INTACT) && isBelowChangedRecord(page);
        if (tree instanceof ObjectNode whole && (inherited || !known.on(page).isEmpty())) {
            affected.add(whole);
        }
        for (JsonNode item : tree.isArray() ? tree : tree.path("items")) {
            if (item instanceof ObjectNode listed
                    && listed.path("id").isString()
                    && (changed.contains(listed.path("id").asString()) || (inherited && tree.isArray()))) {
                affected.add(listed);
            }
        }
        affected.forEach(this::warn);
        return affected.isEmpty() ? body : tree;
    }

    /** The parts of a record, such as the expenses of a project, are reported on the record's page. */
    private boolean isBelowChangedRecord(String page) {
        Matcher below = BELOW_RECORD.matcher(page);
        return below.matches() && !known.on(below.group(1)).isEmpty();
    }

    private void warn(ObjectNode affected) {
        affected.put("integrityWarning", known.warning());
        if (affected.has(INTACT)) {
            affected.put(INTACT, false);
        }
    }
}
