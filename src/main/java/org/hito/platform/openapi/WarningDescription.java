package org.hito.platform.openapi;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.List;
import java.util.Set;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.ConfirmationRequired;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;

/** Adds the warnings, and the parameter that confirms them, to each operation that changes data. */
@Component
class WarningDescription implements GlobalOpenApiCustomizer {

    private static final String WARNING = "ApiWarning";
    private static final Set<String> ASKING_WITHOUT_BODY = Set.of("/api/todos/{id}/complete");

    @Override
    public void customise(OpenAPI document) {
        Components components = document.getComponents();
        components.addSchemas(
                WARNING,
                new ObjectSchema()
                        .addProperty("code", new StringSchema().description("Such as ABOVE_PLEDGE"))
                        .addProperty("text", new StringSchema())
                        .required(List.of("code", "text")));
        document.getPaths()
                .forEach((path, item) -> item.readOperationsMap().forEach((method, operation) -> {
                    if (method != PathItem.HttpMethod.GET) {
                        if (operation.getRequestBody() != null || ASKING_WITHOUT_BODY.contains(path)) {
                            operation.addParametersItem(confirm());
                        }
                        operation.getResponses().forEach((status, response) -> {
                            if (status.startsWith("2")) {
                                describe(response, components);
                            }
                        });
                    }
                }));
    }

    private static Parameter confirm() {
        return new QueryParameter()
                .name(ConfirmationRequired.PARAMETER)
                .required(false)
                .description("The `codes` of a 409 `confirmation-required`, to save the request anyway")
                .schema(new ArraySchema().items(new StringSchema()));
    }

    private static void describe(ApiResponse response, Components components) {
        MediaType json =
                response.getContent() == null ? null : response.getContent().get("application/json");
        if (json == null || json.getSchema() == null || json.getSchema().get$ref() == null) {
            return;
        }
        String name = SchemaClasses.referencedName(json.getSchema());
        Schema<?> body = components.getSchemas().get(name);
        if (body != null
                && body.getProperties() != null
                && !body.getProperties().containsKey(ApiWarning.FIELD)) {
            body.addProperty(
                    ApiWarning.FIELD,
                    new ArraySchema()
                            .items(new JsonSchema().$ref(WARNING))
                            .description("Present if a value is implausible"));
        }
    }
}
