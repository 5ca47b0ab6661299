package org.hito.platform.database;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import org.hito.platform.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Hides the session cookie from responses that must work without the database, where sessions are stored. These are the health
 * checks, the page of a server error, and the static files and other error pages during an outage. Spring MVC would otherwise load the session for each of them.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 20) // before Spring Session's filter
class SessionlessFilter extends OncePerRequestFilter {

    private static final String SESSION_COOKIE = "SESSION";

    private final DatabaseMonitor database;

    SessionlessFilter(DatabaseMonitor database) {
        this.database = database;
    }

    @Override
    protected boolean shouldNotFilterErrorDispatch() {
        return false;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        String path = RequestPaths.of(request);
        boolean errorPage = request.getDispatcherType() == DispatcherType.ERROR;
        boolean serverError = errorPage
                && request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) instanceof Integer status
                && status >= 500;
        return !path.startsWith("/actuator/")
                && !serverError
                && !(database.isDown() && (errorPage || path.startsWith("/assets/")));
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(new WithoutSession(request), response);
    }

    private static final class WithoutSession extends HttpServletRequestWrapper {

        WithoutSession(HttpServletRequest request) {
            super(request);
        }

        @Override
        public Cookie @Nullable [] getCookies() {
            Cookie[] cookies = super.getCookies();
            return cookies == null
                    ? null
                    : Arrays.stream(cookies)
                            .filter(it -> !it.getName().equals(SESSION_COOKIE))
                            .toArray(Cookie[]::new);
        }
    }
}
