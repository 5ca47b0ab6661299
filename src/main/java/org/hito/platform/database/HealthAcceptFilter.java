package org.hito.platform.database;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.hito.platform.RequestPaths;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/** Makes the health checks answer in JSON to a probe that asks for HTML or plain text, which would otherwise get 406. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 19)
class HealthAcceptFilter extends OncePerRequestFilter {

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        String accepted = String.valueOf(request.getHeader(HttpHeaders.ACCEPT));
        return !RequestPaths.of(request).startsWith("/actuator/health")
                || accepted.contains("vnd.spring-boot.actuator");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(new AlsoAcceptingJson(request), response);
    }

    /** JSON comes last, so that a request that was served before keeps its content type. */
    private static final class AlsoAcceptingJson extends HttpServletRequestWrapper {

        AlsoAcceptingJson(HttpServletRequest request) {
            super(request);
        }

        @Override
        public Enumeration<String> getHeaders(String name) {
            List<String> values = Collections.list(super.getHeaders(name));
            if (HttpHeaders.ACCEPT.equalsIgnoreCase(name) && !values.isEmpty()) {
                values.add("application/json;q=0.001");
            }
            return Collections.enumeration(values);
        }
    }
}
