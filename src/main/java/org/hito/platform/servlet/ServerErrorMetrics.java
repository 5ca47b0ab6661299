package org.hito.platform.servlet;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.hito.platform.RequestPaths;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.DisconnectedClientHelper;

/** Counts responses with a status of 500 or more. A health check that reports a problem is not counted. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 5)
class ServerErrorMetrics extends OncePerRequestFilter implements MeterBinder {

    private final AtomicLong errors = new AtomicLong();

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return RequestPaths.of(request).startsWith("/actuator/");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        try {
            chain.doFilter(request, response);
        } catch (ServletException | RuntimeException e) {
            if (!DisconnectedClientHelper.isClientDisconnectedException(e)) {
                errors.incrementAndGet();
            }
            throw e;
        }
        if (response.getStatus() >= HttpServletResponse.SC_INTERNAL_SERVER_ERROR) {
            errors.incrementAndGet();
        }
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder("hito.server.errors", errors, AtomicLong::get)
                .description("Requests that failed with a status of 500 or more, or in the middle of the response.")
                .register(registry);
    }
}
