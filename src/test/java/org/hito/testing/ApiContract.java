package org.hito.testing;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Validates responses against an OpenAPI document. Each schema is compiled on first use. */
public final class ApiContract {

    private static final int MAX_VIOLATIONS = 10;

    private final JsonNode paths;
    private final JsonNode components;
    private final List<PathPattern> patterns;
    private final Map<JsonNode, Schema> compiled = new ConcurrentHashMap<>();
    private final SchemaRegistry registry = SchemaRegistry.withDialect(
            Dialect.builder(Dialects.getOpenApi31())
                    .keyword(new NonValidationKeyword("components"))
                    .build(),
            it -> it.schemaRegistryConfig(SchemaRegistryConfig.builder()
                    .formatAssertionsEnabled(true)
                    .locale(Locale.ENGLISH)
                    .preloadSchema(false)
                    .build()));

    /** @param body null if it was not captured */
    public record Response(
            String method,
            String path,
            int status,
            @Nullable String contentType,
            @Nullable String body) {}

    public ApiContract(JsonNode document) {
        paths = document.path("paths");
        components = document.path("components");
        patterns = paths.propertyNames().stream()
                .map(PathPatternParser.defaultInstance::parse)
                .sorted(PathPattern.SPECIFICITY_COMPARATOR)
                .toList();
    }

    /** Empty for an unknown operation: {@code OpenApiTest} checks that the document has every route. */
    public List<String> violations(Response response) {
        String method = response.method().toLowerCase(Locale.ROOT);
        PathContainer path = PathContainer.parsePath(response.path().replace("%", "%25"));
        return patterns.stream()
                .filter(it -> it.matches(path))
                .map(PathPattern::getPatternString)
                .filter(it -> paths.path(it).has(method))
                .limit(1)
                .flatMap(pattern -> violations(
                                response, paths.path(pattern).path(method).path("responses"))
                        .stream()
                        .map(it ->
                                "%s %s returned %d: %s".formatted(response.method(), pattern, response.status(), it)))
                .toList();
    }

    private List<String> violations(Response response, JsonNode responses) {
        if (response.status() == HttpStatus.NOT_MODIFIED.value()) {
            return List.of();
        }
        String status = String.valueOf(response.status());
        JsonNode declared = responses.path(responses.has(status) || response.status() < 400 ? status : "default");
        if (declared.isMissingNode()) {
            return List.of("the status is not one of " + responses.propertyNames());
        }
        JsonNode content = declared.path("content");
        if (response.contentType() == null) {
            return content.isEmpty() ? List.of() : List.of("the content is missing");
        }
        MediaType actual = MediaType.parseMediaType(response.contentType());
        Optional<String> type = content.propertyNames().stream()
                .filter(it -> MediaType.parseMediaType(it).includes(actual))
                .findFirst();
        if (type.isEmpty()) {
            return List.of("the content type " + actual + " is not one of " + content.propertyNames());
        }
        return response.body() != null
                        && isJson(response.contentType())
                        && content.path(type.get()).path("schema") instanceof ObjectNode schema
                ? violations(response.body(), schema)
                : List.of();
    }

    private List<String> violations(String body, ObjectNode schema) {
        Schema validator = compiled.computeIfAbsent(
                schema, it -> registry.getSchema(schema.deepCopy().set("components", components)));
        try {
            return validator.validate(JsonMapper.shared().readTree(body)).stream()
                    .limit(MAX_VIOLATIONS)
                    .map(it -> it + " (" + it.getSchemaLocation() + ")")
                    .toList();
        } catch (JacksonException e) {
            return List.of("the body is not JSON: " + e.getOriginalMessage());
        }
    }

    static boolean isJson(@Nullable String contentType) {
        return contentType != null && contentType.contains("json");
    }
}
