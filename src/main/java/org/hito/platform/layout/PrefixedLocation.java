package org.hito.platform.layout;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

/** Adds the context path to {@code Location} headers, as {@link PrefixedLinks} does for links on pages. */
@ControllerAdvice
class PrefixedLocation implements ResponseBodyAdvice<Object> {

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
        String place = response.getHeaders().getFirst(HttpHeaders.LOCATION);
        if (place != null && place.startsWith("/") && request instanceof ServletServerHttpRequest servlet) {
            response.getHeaders()
                    .set(HttpHeaders.LOCATION, servlet.getServletRequest().getContextPath() + place);
        }
        return body;
    }
}
