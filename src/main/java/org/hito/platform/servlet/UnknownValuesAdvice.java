package org.hito.platform.servlet;

import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds to a JSON response the database values that could not be parsed and were replaced by fallbacks, just as pages show
 * them.
 */
@ControllerAdvice
@Order(0) // before other advice turns the record into a JSON tree
class UnknownValuesAdvice implements ResponseBodyAdvice<Object> {

    private final JsonMapper json;

    UnknownValuesAdvice(JsonMapper json) {
        this.json = json;
    }

    @Override
    public boolean supports(MethodParameter answer, Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter answer,
            MediaType type,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        if (!(body instanceof Record || body instanceof ObjectNode)
                || StoredEnum.unknown().isEmpty()) {
            return body;
        }
        ObjectNode tree = json.valueToTree(body);
        tree.set("unknownWords", json.valueToTree(StoredEnum.unknown()));
        return tree;
    }
}
