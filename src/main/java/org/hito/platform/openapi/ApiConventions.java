package org.hito.platform.openapi;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.TreeMap;
import org.springdoc.core.utils.SpringDocAnnotationsUtils;

/** Helpers that give every operation in the OpenAPI document its tag and the standard error responses. */
public final class ApiConventions {

    static final String PROBLEM = "Problem";

    private ApiConventions() {}

    /** Operations are grouped by subject; see {@link ApiTag}. */
    public static String tag(Class<?> handler) {
        return ApiSubject.of(handler).tag().getName();
    }

    /** Adds the errors that every operation of this kind can return. */
    public static void addErrorResponses(Operation operation, boolean writes) {
        Map<String, String> errors = new TreeMap<>(Map.of(
                "400", "Malformed JSON or parameter",
                "401", "The credentials are missing, invalid or expired",
                "403", "The caller's role or token does not allow this",
                "404", "The resource does not exist, or the caller may not see it"));
        errors.put("default", "Another error, such as a conflict, a rate limit or a server error");
        if (writes) {
            errors.put("409", "The request conflicts with the current state");
        }
        if (operation.getRequestBody() != null) {
            errors.put("413", "The request is too large");
            errors.put("415", "Unsupported content type or file type");
            errors.put("422", "Validation failed; `errors` lists every problem");
        }
        errors.forEach((status, meaning) -> operation.getResponses().computeIfAbsent(status, it -> error(meaning)));
    }

    static ApiResponse error(String meaning) {
        return new ApiResponse()
                .description(meaning)
                .content(new Content()
                        .addMediaType(
                                "application/problem+json",
                                new MediaType().schema(new Schema<>().$ref("#/components/schemas/" + PROBLEM))));
    }

    /** A JSON body of this type. */
    public static Content json(Type type, OpenAPI document) {
        return new Content().addMediaType("application/json", new MediaType().schema(schema(type, document)));
    }

    /** Adds the type to the document's components if it is a record. */
    public static Schema<?> schema(Type type, OpenAPI document) {
        return SpringDocAnnotationsUtils.extractSchema(
                document.getComponents(), type, null, null, document.getSpecVersion());
    }
}
