package org.hito.platform.web;

import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.Map;
import java.util.TreeMap;

/** What the OpenAPI operations of controllers and commands have in common. */
public final class ApiConventions {

    static final String PROBLEM = "Problem";

    private ApiConventions() {}

    /** Operations are grouped by the module that serves them. */
    public static String tag(Class<?> handler) {
        return handler.getPackageName().split("\\.", -1)[2];
    }

    /** Adds the errors that every operation of this kind can return. */
    public static void addErrorResponses(Operation operation, boolean writes) {
        Map<String, String> errors = new TreeMap<>(Map.of(
                "400", "Malformed JSON or parameter",
                "401", "Not signed in",
                "403", "Visible, but not allowed for the role",
                "404", "Unknown, or not visible to the caller"));
        if (writes) {
            errors.put("409", "The state has moved on");
        }
        if (operation.getRequestBody() != null) {
            errors.put("413", "Too large");
            errors.put("415", "Wrong type of content");
            errors.put("422", "The form has errors, all of them named");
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
}
