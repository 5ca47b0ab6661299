package org.hito.platform.openapi;

import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Adds the {@code request} and {@code response} in {@code api-examples/<operation id>.json} to the OpenAPI document. */
@Component
class ApiExamples implements GlobalOpenApiCustomizer {

    @Override
    public void customise(OpenAPI document) {
        document.getPaths().values().forEach(path -> path.readOperations().forEach(ApiExamples::addTo));
    }

    private static void addTo(Operation operation) {
        Resource file = new ClassPathResource(
                "api-examples/" + operation.getOperationId() + ".json", ApiExamples.class.getClassLoader());
        if (!file.exists()) {
            return;
        }
        JsonNode example = read(file);
        if (example.has("request")) {
            operation.getRequestBody().getContent().values().forEach(it -> it.setExample(example.get("request")));
        }
        operation.getResponses().forEach((status, response) -> {
            if (status.startsWith("2") && example.has("response")) {
                response.getContent().values().forEach(it -> it.setExample(example.get("response")));
            }
        });
    }

    /** Returns a tree, because the document's writer would drop the nulls of a map. */
    private static JsonNode read(Resource file) {
        try {
            return Json31.mapper().readTree(file.getContentAsByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
