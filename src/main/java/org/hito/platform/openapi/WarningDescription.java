package org.hito.platform.openapi;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.List;
import org.hito.platform.ApiWarning;
import org.hito.platform.WithoutWarnings;
import org.hito.platform.web.LenientRoutes;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;

/**
 * Adds to the OpenAPI document how older endpoints ({@link LenientRoutes}) warn: a header names the query parameters that
 * they ignored, and the warnings are in the body, or in a second header if the released body has no room for them.
 */
@Component
class WarningDescription implements GlobalOpenApiCustomizer {

    private static final String WARNING = "ApiWarning";

    @Override
    public void customise(OpenAPI document) {
        Components components = document.getComponents();
        components.addHeaders(
                LenientRoutes.HEADER,
                new Header()
                        .description("The query parameters that this operation does not know, separated by commas")
                        .schema(new StringSchema()));
        components.addSchemas(
                WARNING,
                new ObjectSchema()
                        .addProperty(
                                "code", new StringSchema().description("Such as IGNORED_PARAMETER or ABOVE_PLEDGE"))
                        .addProperty("text", new StringSchema())
                        .required(List.of("code", "text")));
        document.getPaths().forEach((path, item) -> item.readOperationsMap().forEach((method, operation) -> {
            if (LenientRoutes.contains(method.name(), path)) {
                operation.getResponses().forEach((status, response) -> {
                    if (status.startsWith("2")) {
                        describe(response, components);
                    }
                });
            }
        }));
    }

    private static void describe(ApiResponse response, Components components) {
        response.addHeaderObject(LenientRoutes.HEADER, new Header().$ref(LenientRoutes.HEADER));
        MediaType json =
                response.getContent() == null ? null : response.getContent().get("application/json");
        if (json == null || json.getSchema() == null || json.getSchema().get$ref() == null) {
            return;
        }
        String name = SchemaClasses.referencedName(json.getSchema());
        Schema<?> body = components.getSchemas().get(name);
        if (SchemaClasses.named(name).stream().anyMatch(it -> it.isAnnotationPresent(WithoutWarnings.class))) {
            response.addHeaderObject(
                    ApiWarning.HEADER,
                    new Header()
                            .description("The codes of the warnings, separated by commas")
                            .schema(new StringSchema()));
        } else if (body != null
                && body.getProperties() != null
                && !body.getProperties().containsKey(ApiWarning.FIELD)) {
            body.addProperty(
                    ApiWarning.FIELD,
                    new ArraySchema()
                            .items(new JsonSchema().$ref(WARNING))
                            .description("Present if a query parameter was ignored or a value is implausible"));
        }
    }
}
