package org.hito.platform.past;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.hito.platform.RequestPaths;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.layout.AsOfPaths;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/** A servlet filter that handles {@code ?at=}: it serves a page or document with the data as of the end of that day. */
@Component
class AsOfFilter extends OncePerRequestFilter {

    private final AsOfReader asOfReader;
    private final AsOfParameter asOfParameter;
    private final DateFormatter dateFormatter;
    private final AsOfPaths asOf;

    AsOfFilter(AsOfReader asOfReader, AsOfParameter asOfParameter, DateFormatter dateFormatter, AsOfPaths asOf) {
        this.asOfReader = asOfReader;
        this.asOfParameter = asOfParameter;
        this.dateFormatter = dateFormatter;
        this.asOf = asOf;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !AsOfParameter.isPresent(request) || !asOf.isAsOf(RequestPaths.of(request));
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Instant> requested = asOfParameter.past(request);
        if (requested.isEmpty()) {
            chain.doFilter(request, response);
            return;
        }
        Instant at = requested.get();
        Instant begin = asOfReader.historyStart();
        if (at.isBefore(begin)) {
            throw new BadInput("problem.past-not-kept", dateFormatter.day(begin));
        }
        ChainCall chainCall = new ChainCall();
        HttpServletResponse dated = new DatedDownloadResponse(response, dateFormatter.date(at));
        asOfReader.read(at, () -> chainCall.write(request, dated, chain));
        chainCall.rethrow();
    }

    /** Carries the filter chain's checked exceptions through a transaction callback, which cannot throw them. */
    private static final class ChainCall {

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

        void rethrow() throws IOException, ServletException {
            if (broken != null) {
                throw broken;
            }
            if (failed != null) {
                throw failed;
            }
        }
    }
}
