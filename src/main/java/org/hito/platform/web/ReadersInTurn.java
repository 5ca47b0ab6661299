package org.hito.platform.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Answers a few readers at a time, in the order in which they came. Fifty at once share the same cores, keep fifty pages in memory and leave
 * Java no time to translate its code, so each of them waits longer. Whoever writes goes past the queue.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 20)
class ReadersInTurn extends OncePerRequestFilter {

    /** One works while the others wait for the database. */
    private static final int OF_A_CORE = 3;

    /** What takes longer goes on beside the next one: a report or a slow phone keeps nobody waiting. */
    private static final Duration TURN = Duration.ofMillis(300);

    private final Semaphore turns;
    private final Duration turn;

    @Autowired
    ReadersInTurn() {
        this(OF_A_CORE * Runtime.getRuntime().availableProcessors(), TURN);
    }

    ReadersInTurn(int atATime, Duration turn) {
        this.turns = new Semaphore(atATime, true);
        this.turn = turn;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        String path = Paths.asked(request);
        return !request.getMethod().equals("GET") || path.startsWith("/assets/") || path.startsWith("/actuator/");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        turns.acquireUninterruptibly();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        over.completeOnTimeout(false, turn.toMillis(), TimeUnit.MILLISECONDS).thenRun(turns::release);
        try {
            chain.doFilter(request, response);
        } finally {
            over.complete(true);
        }
    }
}
