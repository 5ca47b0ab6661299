package org.hito.command;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.PathParameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.lang.reflect.Type;
import java.util.Locale;
import org.hito.platform.openapi.ApiConventions;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.OpenApiLocaleCustomizer;
import org.springframework.stereotype.Component;

/** Adds an operation for each command to the OpenAPI document. Springdoc runs this kind of customizer before the global ones. */
@Component
class CommandOperations implements OpenApiLocaleCustomizer {

    private final Commands commands;

    CommandOperations(Commands commands) {
        this.commands = commands;
    }

    @Override
    public void customise(OpenAPI document, Locale locale) {
        for (CommandDefinition<?, ?> definition : commands.all()) {
            Route api = definition.api();
            document.getPaths()
                    .computeIfAbsent(api.path(), path -> new PathItem())
                    .operation(PathItem.HttpMethod.valueOf(api.method().name()), operation(definition, document));
        }
    }

    private static Operation operation(CommandDefinition<?, ?> definition, OpenAPI document) {
        CommandRoute route = definition.route();
        Operation operation = new Operation()
                .operationId(definition.operationId())
                .summary(route.summary())
                .addTagsItem(ApiConventions.tag(definition.type()));
        definition
                .api()
                .variables()
                .forEach((name, type) -> operation.addParametersItem(
                        new PathParameter().name(name).schema(ApiConventions.schema(type, document))));
        for (String declaration : route.query()) {
            String[] parts = declaration.split("=", 2);
            // The resolved schema is shared by all string parameters, so a default needs a schema of its own.
            Schema<?> text = parts.length == 2
                    ? new StringSchema()._default(parts[1])
                    : ApiConventions.schema(String.class, document);
            operation.addParametersItem(
                    new QueryParameter().name(parts[0]).required(false).schema(text));
        }
        Class<?> body = bodyType(definition);
        if (body != null) {
            operation.requestBody(new RequestBody()
                    .content(ApiConventions.json(body, document))
                    .required(route.optionalBody() ? null : true));
        }
        ApiResponse success = new ApiResponse().description(route.status().getReasonPhrase());
        Type response = definition.responseType();
        if (response != null) {
            success.content(ApiConventions.json(response, document));
        }
        operation.responses(
                new ApiResponses().addApiResponse(String.valueOf(route.status().value()), success));
        ApiConventions.addErrorResponses(operation, true);
        return operation;
    }

    private static @Nullable Class<?> bodyType(CommandDefinition<?, ?> definition) {
        if (definition.command() instanceof ButtonCommand) {
            return null;
        }
        return definition.command() instanceof InputCommand
                ? InputReader.parameter(definition).getParameterType()
                : FormDataRequest.class;
    }
}
