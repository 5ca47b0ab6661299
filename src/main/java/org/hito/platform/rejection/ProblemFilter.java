package org.hito.platform.rejection;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.platform.servlet.BodyLimit;
import org.hito.platform.servlet.UserLogContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/** The outermost filter. It renders exceptions from other filters like all other errors, and applies the body size limit. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 10)
class ProblemFilter extends OncePerRequestFilter {

    private final ProblemRenderer problemRenderer;
    private final BodyLimit limit;

    ProblemFilter(ProblemRenderer problemRenderer, BodyLimit limit) {
        this.problemRenderer = problemRenderer;
        this.limit = limit;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        UserLogContext.clear();
        try {
            chain.doFilter(limit.apply(request), response);
        } catch (IOException e) {
            throw e;
        } catch (ServletException | RuntimeException e) {
            if (response.isCommitted()) {
                // makes the server close the connection; otherwise the partial response would look complete
                throw e;
            }
            problemRenderer.send(e, request, response);
        } finally {
            UserLogContext.clear();
        }
    }
}
