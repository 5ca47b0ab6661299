package org.hito.platform.servlet;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hito.platform.RequestPaths;
import org.hito.platform.lock.Permits;
import org.hito.platform.lock.Permits.Permit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Limits the number of concurrent read requests and serves them in order of arrival. Fifty at once would share the same
 * cores, hold fifty pages in memory and starve the JIT compiler, so each would take longer. Write requests bypass the queue.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 20)
class ReadConcurrencyFilter extends OncePerRequestFilter {

    /** Requests per core: one computes while the others wait for the database. */
    private static final int OF_A_CORE = 3;

    /** A request that takes longer releases its slot and continues, so a report or a slow client blocks no other request. */
    private static final Duration TURN = Duration.ofMillis(300);

    private final Permits turns;
    private final Duration turn;

    @Autowired
    ReadConcurrencyFilter() {
        this(OF_A_CORE * Runtime.getRuntime().availableProcessors(), TURN);
    }

    ReadConcurrencyFilter(int atATime, Duration turn) {
        this.turns = new Permits(atATime);
        this.turn = turn;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        String path = RequestPaths.of(request);
        return !request.getMethod().equals("GET") || path.startsWith("/assets/") || path.startsWith("/actuator/");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Permit permit = turns.take("problem.unavailable");
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        over.completeOnTimeout(false, turn.toMillis(), TimeUnit.MILLISECONDS).thenRun(permit::close);
        try {
            chain.doFilter(request, response);
        } finally {
            over.complete(true);
        }
    }
}
