package org.hito.platform.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.hito.platform.Secret;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.PlausibilityWarnings;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpResponse;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores an API response without its secrets before it is sent, and writes it again for a retry. */
@ControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE) // before other advice turns the record into a JSON tree or prefixes the location
class ApiReplays implements ResponseBodyAdvice<Object> {

    private final IdempotentRequests requests;
    private final JsonMapper withoutSecrets;

    ApiReplays(IdempotentRequests requests, JsonMapper json) {
        this.requests = requests;
        this.withoutSecrets = json.rebuild()
                .annotationIntrospector(new JacksonAnnotationIntrospector() {
                    @Override
                    public boolean hasIgnoreMarker(MapperConfig<?> config, AnnotatedMember member) {
                        return member.hasAnnotation(Secret.class) || super.hasIgnoreMarker(config, member);
                    }
                })
                .build();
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
        IdempotentRequest keyed = IdempotentRequest.current();
        if (keyed != null && !keyed.page && response instanceof ServletServerHttpResponse servlet) {
            int status = servlet.getServletResponse().getStatus();
            if (status < HttpStatus.BAD_REQUEST.value()) {
                JsonNode stored = body == null
                        ? null
                        : IdempotencyKeys.EXACT_JSON.readTree(withoutSecrets.writeValueAsBytes(body));
                if (stored instanceof ObjectNode object
                        && !PlausibilityWarnings.raised().isEmpty()) {
                    PlausibilityWarnings.raised()
                            .forEach(it -> object.withArrayProperty(ApiWarning.FIELD)
                                    .add(withoutSecrets.<JsonNode>valueToTree(it)));
                }
                String location = response.getHeaders().getFirst(HttpHeaders.LOCATION);
                requests.succeeded(keyed, new StoredResponse(status, location, stored, true));
            }
        }
        return body;
    }

    /** Returns an empty view, which tells Spring that the response is written. */
    static ModelAndView replay(StoredResponse stored, HttpServletRequest request, HttpServletResponse response) {
        if (stored.equals(StoredResponse.UNKNOWN)) {
            throw IdempotencyConflict.alreadyApplied();
        }
        response.setStatus(stored.status());
        response.setHeader(Idempotency.REPLAYED, "true");
        String location = stored.location();
        if (location != null) {
            response.setHeader(
                    HttpHeaders.LOCATION, location.startsWith("/") ? request.getContextPath() + location : location);
        }
        if (stored.body() != null) {
            response.setContentType(MediaType.APPLICATION_JSON_VALUE);
            try {
                response.getOutputStream().write(IdempotencyKeys.EXACT_JSON.writeValueAsBytes(stored.body()));
            } catch (IOException disconnected) {
                throw new UncheckedIOException(disconnected);
            }
        }
        return new ModelAndView();
    }
}
