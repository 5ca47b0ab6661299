package org.hito.platform.openapi;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.info.License;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.layout.AsOfPaths;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.ConfirmationRequired;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springdoc.core.customizers.ServerBaseUrlCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.method.HandlerMethod;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Configures the OpenAPI document with the parts that all endpoints share. */
@Configuration(proxyBeanMethods = false)
class ApiDescription {

    private static final String BEARER = "bearer";

    private static final String INTRODUCTION = """
            Hito manages cluster initiatives from registration to operation.

            - **Authentication:** create a token with `POST /api/tokens` and send it as a bearer token.
            - **Forms:** get a form's schema and initial values, then send the answers as `{"data": {...}}`.
            - **Paging:** pass a list's `next` as `after` to get the following page.
            - **Errors** are RFC 9457 problem details. `detail` says how to fix the request.
            - **Language:** text is in Spanish, unless `Accept-Language` prefers `en`.
            """;

    static {
        SpringDocUtils.getConfig()
                .replaceWithSchema(ObjectNode.class, new ObjectSchema().additionalProperties(true))
                .replaceWithSchema(JsonNode.class, new ObjectSchema().additionalProperties(true));
    }

    @Bean
    OpenAPI openApi() {
        return new OpenAPI()
                .info(new Info()
                        .title("Hito")
                        .version("1")
                        .description(INTRODUCTION)
                        .license(new License().name("Apache-2.0").url("https://www.apache.org/licenses/LICENSE-2.0")))
                .tags(Stream.of(ApiSubject.values())
                        .filter(subject -> subject != ApiSubject.OTHER)
                        .map(ApiSubject::tag)
                        .toList())
                .components(new Components()
                        .addSecuritySchemes(
                                BEARER,
                                new SecurityScheme()
                                        .type(SecurityScheme.Type.HTTP)
                                        .scheme(BEARER)
                                        .description("A token from POST /api/tokens"))
                        .addSecuritySchemes(
                                "basic",
                                new SecurityScheme()
                                        .type(SecurityScheme.Type.HTTP)
                                        .scheme("basic")
                                        .description(
                                                "User name and password for POST /api/tokens; any user name and a READ token for /api/tables"))
                        .addSchemas(ApiConventions.PROBLEM, problem()))
                .addSecurityItem(new SecurityRequirement().addList(BEARER));
    }

    private static Schema<?> problem() {
        return new ObjectSchema()
                .addProperty("type", new StringSchema().description("urn:hito:problem:<kebab-name>"))
                .addProperty("title", new StringSchema())
                .addProperty("status", new IntegerSchema())
                .addProperty("detail", new StringSchema().description("What happened and how to fix it"))
                .addProperty("instance", new StringSchema())
                .addProperty("reference", new StringSchema().description("Identifies a server error in the log"))
                .addProperty("retryAfter", new IntegerSchema().description("Seconds to wait after status 429"))
                .addProperty(
                        "errors",
                        new ArraySchema()
                                .items(new ObjectSchema()
                                        .addProperty("field", new StringSchema())
                                        .addProperty("code", new StringSchema())
                                        .addProperty("message", new StringSchema())
                                        .required(List.of("field", "code", "message")))
                                .description("The validation errors of a form-invalid problem"))
                .addProperty(
                        "codes",
                        new ArraySchema()
                                .items(new StringSchema())
                                .description("What a confirmation-required problem asks to send as `confirm`. Any of "
                                        + String.join(", ", ConfirmationRequired.CODES)))
                .addProperty(
                        ApiWarning.FIELD,
                        new ArraySchema()
                                .items(new Schema<>().$ref("#/components/schemas/ApiWarning"))
                                .description("The questions of a confirmation-required problem"))
                .additionalProperties(true)
                .required(List.of("type", "title", "status", "detail"));
    }

    /** Gives each operation a stable id, based on its class and method, and its possible error responses. */
    @Bean
    GlobalOperationCustomizer commonToAll() {
        return (operation, handler) -> {
            operation.setOperationId(id(handler));
            boolean open = handler.getBeanType().getSimpleName().equals("TokenApi")
                    && handler.getMethod().getName().equals("make");
            if (open) {
                operation.addSecurityItem(new SecurityRequirement().addList("basic"));
                operation.getResponses().addApiResponse("429", ApiConventions.error("Too many failed attempts"));
            }
            ApiResponse made =
                    createsResource(handler) ? operation.getResponses().remove("200") : null;
            if (made != null) {
                operation.getResponses().addApiResponse("201", made.description("Created"));
            }
            operation.setTags(List.of(ApiConventions.tag(handler.getBeanType())));
            ApiConventions.addErrorResponses(operation, !handler.hasMethodAnnotation(GetMapping.class));
            if (handler.hasMethodAnnotation(ExpensiveExport.class)) {
                addRateLimitResponse(operation);
            }
            return operation;
        };
    }

    /** Adds the {@code at} parameter to every GET operation that supports as-of dates. */
    @Bean
    GlobalOpenApiCustomizer daysOfThePast(AsOfPaths asOf) {
        return document -> document.getPaths().forEach((path, item) -> {
            if (item.getGet() != null && asOf.isAsOf(path)) {
                item.getGet()
                        .addParametersItem(new QueryParameter()
                                .name(AsOfPaths.AT)
                                .description("Returns the state at the end of this date, or at this timestamp")
                                .schema(new StringSchema().example("2027-03-31")));
            }
        });
    }

    @Bean
    GlobalOpenApiCustomizer rateLimitResponses() {
        return document -> document.getPaths()
                .forEach((path, item) -> item.readOperationsMap().forEach((method, operation) -> {
                    boolean upload = operation.getRequestBody() != null
                            && operation.getRequestBody().getContent() != null
                            && operation.getRequestBody().getContent().containsKey("multipart/form-data");
                    if (upload) {
                        addRateLimitResponse(operation);
                    }
                }));
    }

    private static void addRateLimitResponse(Operation operation) {
        operation
                .getResponses()
                .addApiResponse("429", ApiConventions.error("Rate limit exceeded; Retry-After says when to try again"));
    }

    private static String id(HandlerMethod handler) {
        var declared = handler.getMethodAnnotation(io.swagger.v3.oas.annotations.Operation.class);
        if (declared != null && !declared.operationId().isEmpty()) {
            return declared.operationId();
        }
        String type = handler.getBeanType().getSimpleName().replaceAll("(Api|Page|Pages)$", "");
        return Character.toLowerCase(type.charAt(0)) + type.substring(1) + "_"
                + handler.getMethod().getName();
    }

    /**
     * Whether the handler creates a resource. Such POST handlers return a {@code ResponseEntity}; all others return the body
     * directly.
     */
    private static boolean createsResource(HandlerMethod handler) {
        return handler.hasMethodAnnotation(PostMapping.class)
                && handler.getMethod().getReturnType() == ResponseEntity.class;
    }

    /** The server URL in the document contains only the context path, not the host name of the request. */
    @Bean
    ServerBaseUrlCustomizer withoutAddress() {
        return (address, request) -> URI.create(address).getPath() + "/";
    }
}
