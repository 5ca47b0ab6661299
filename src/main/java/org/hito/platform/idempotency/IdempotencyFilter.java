package org.hito.platform.idempotency;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Makes the body of a request with an idempotency key readable twice. When the request ends, even with an error, it releases
 * the duplicates that wait for it.
 */
@Component
class IdempotencyFilter extends OncePerRequestFilter {

    private final ObjectProvider<IdempotentRequests> requests;

    IdempotencyFilter(ObjectProvider<IdempotentRequests> requests) {
        this.requests = requests;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getMethod().equals("POST");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        try {
            chain.doFilter(
                    request.getHeader(Idempotency.HEADER) == null ? request : new RereadableRequest(request), response);
        } finally {
            if (request.getAttribute(IdempotentRequest.ATTRIBUTE) instanceof IdempotentRequest keyed) {
                requests.getObject().end(keyed);
            }
        }
    }
}
