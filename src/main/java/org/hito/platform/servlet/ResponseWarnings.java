package org.hito.platform.servlet;

import java.lang.reflect.RecordComponent;
import java.util.List;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.PlausibilityWarnings;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Adds a warning to the JSON response for each of the {@link PlausibilityWarnings}. */
@ControllerAdvice
@Order(-1) // before other advice turns the record into a JSON tree
class ResponseWarnings implements ResponseBodyAdvice<Object> {

    private final JsonMapper json;

    ResponseWarnings(JsonMapper json) {
        this.json = json;
    }

    @Override
    public boolean supports(MethodParameter method, Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter method,
            MediaType type,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        List<ApiWarning> warnings = PlausibilityWarnings.raised();
        if (warnings.isEmpty() || !(body instanceof Record)) {
            return body;
        }
        Class<?> warningType = warningType(body.getClass());
        ConversionService conversions = DefaultConversionService.getSharedInstance();
        JsonNode tree = json.valueToTree(body);
        if (!(tree instanceof ObjectNode object) || !conversions.canConvert(ApiWarning.class, warningType)) {
            return body;
        }
        for (ApiWarning warning : warnings) {
            JsonNode converted = json.valueToTree(conversions.convert(warning, warningType));
            object.withArrayProperty(ApiWarning.FIELD).add(converted);
        }
        return object;
    }

    private static Class<?> warningType(Class<?> response) {
        for (RecordComponent component : response.getRecordComponents()) {
            if (component.getName().equals(ApiWarning.FIELD)) {
                return ResolvableType.forType(component.getGenericType())
                        .getGeneric()
                        .toClass();
            }
        }
        return ApiWarning.class;
    }
}
