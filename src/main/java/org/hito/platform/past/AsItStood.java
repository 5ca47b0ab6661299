package org.hito.platform.past;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.hito.platform.BadInput;
import org.hito.platform.web.AsOfPaths;
import org.hito.platform.web.Moments;
import org.hito.platform.web.Paths;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/** A servlet filter that handles {@code ?at=}: it serves a page or document with the data as of the end of that day. */
@Component
class AsItStood extends OncePerRequestFilter {

    private final Past past;
    private final AskedDay day;
    private final Moments moments;
    private final AsOfPaths asOf;

    AsItStood(Past past, AskedDay day, Moments moments, AsOfPaths asOf) {
        this.past = past;
        this.day = day;
        this.moments = moments;
        this.asOf = asOf;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !AskedDay.isAsked(request) || !asOf.isAsOf(Paths.asked(request));
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Instant> asked = day.past(request);
        if (asked.isEmpty()) {
            chain.doFilter(request, response);
            return;
        }
        Instant at = asked.get();
        Instant begin = past.begin();
        if (at.isBefore(begin)) {
            throw new BadInput("problem.past-not-kept", moments.day(begin));
        }
        Answer answer = new Answer();
        past.read(at, () -> answer.write(request, response, chain));
        answer.failAgain();
    }

    /** Carries the filter chain's checked exceptions through a transaction callback, which cannot throw them. */
    private static final class Answer {

        private @Nullable IOException broken;
        private @Nullable ServletException failed;

        void write(HttpServletRequest request, HttpServletResponse response, FilterChain chain) {
            try {
                chain.doFilter(request, response);
            } catch (IOException e) {
                broken = e;
            } catch (ServletException e) {
                failed = e;
            }
        }

        void failAgain() throws IOException, ServletException {
            if (broken != null) {
                throw broken;
            }
            if (failed != null) {
                throw failed;
            }
        }
    }
}
