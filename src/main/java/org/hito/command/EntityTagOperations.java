package org.hito.command;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.Objects;
import java.util.Set;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Documents {@code If-Match}, {@code ETag} and status 412 on every conditional write, and the ETag on the GET that supplies it. */
@Component
class EntityTagOperations implements GlobalOpenApiCustomizer {

    private final RequestMappingHandlerMapping mapping;

    EntityTagOperations(@Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mapping) {
        this.mapping = mapping;
    }

    @Override
    public void customise(OpenAPI document) {
        mapping.getHandlerMethods().forEach((route, handler) -> {
            Set<RequestMethod> methods = route.getMethodsCondition().getMethods();
            boolean replaces = methods.contains(RequestMethod.PUT) || methods.contains(RequestMethod.PATCH);
            if (replaces || handler.hasMethodAnnotation(ETagSource.class)) {
                for (String path : route.getPatternValues()) {
                    PathItem item = Objects.requireNonNull(document.getPaths().get(path), path);
                    String source = source(path, handler);
                    Operation write = Objects.requireNonNull(item.readOperationsMap()
                            .get(PathItem.HttpMethod.valueOf(
                                    methods.iterator().next().name())));
                    describe(write, source);
                    if (replaces) {
                        addTag(write);
                    }
                    addTag(Objects.requireNonNull(document.getPaths().get(source), source)
                            .getGet());
                }
            }
        });
    }

    private static String source(String path, HandlerMethod handler) {
        if (handler.getBean() instanceof CommandHandler generated) {
            return generated.definition().tagSource();
        }
        ETagSource source = handler.getMethodAnnotation(ETagSource.class);
        return source == null ? path : source.value();
    }

    private static void describe(Operation write, String source) {
        write.addParametersItem(new HeaderParameter()
                .name(HttpHeaders.IF_MATCH)
                .required(false)
                .description("The ETag from `GET " + source
                        + "` or from the last write. Nothing is stored if the record has changed since.")
                .schema(new StringSchema()));
        write.getResponses()
                .addApiResponse(
                        "412",
                        new ApiResponse()
                                .description("The record has changed since its ETag was read")
                                .content(Objects.requireNonNull(
                                                write.getResponses().get("409"))
                                        .getContent()));
    }

    private static void addTag(Operation operation) {
        Header tag =
                new Header().description("The record's version, for `If-Match`").schema(new StringSchema());
        operation.getResponses().forEach((status, response) -> {
            if (status.startsWith("2")) {
                response.addHeaderObject(HttpHeaders.ETAG, tag);
            }
        });
    }
}
