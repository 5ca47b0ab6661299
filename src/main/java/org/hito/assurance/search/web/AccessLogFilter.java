package org.hito.assurance.search.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.io.PrintWriter;
import org.hito.platform.RequestPaths;
import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Passes every response to the {@link AccessLog} before its first byte is sent. A download that is cancelled is therefore logged too,
 * and nothing is sent if the entry cannot be written.
 */
@Component
class AccessLogFilter extends OncePerRequestFilter {

    private final AccessLog log;

    AccessLogFilter(@Lazy AccessLog log) {
        this.log = log;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        String path = RequestPaths.of(request);
        return path.startsWith("/assets/") || path.startsWith("/actuator/");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        chain.doFilter(request, new LoggedResponse(request, response));
    }

    private final class LoggedResponse extends HttpServletResponseWrapper {

        private final HttpServletRequest request;
        private boolean started;

        LoggedResponse(HttpServletRequest request, HttpServletResponse response) {
            super(response);
            this.request = request;
        }

        @Override
        public ServletOutputStream getOutputStream() throws IOException {
            start();
            return super.getOutputStream();
        }

        @Override
        public PrintWriter getWriter() throws IOException {
            start();
            return super.getWriter();
        }

        private void start() {
            if (!started) {
                started = true;
                log.responding(request, this);
            }
        }
    }
}
