package org.hito.testing;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.hito.platform.idempotency.Idempotency;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.web.filter.OncePerRequestFilter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Validates the API responses of a {@link HitoTest} against the OpenAPI document; see {@link ValidatesResponses}.
 *
 * <p>It allows extra fields, and any error status with a valid problem document. It checks only the status and content type of
 * files, of JSON above 1 MB, and of JSON that is streamed through a writer. It skips asynchronous and replayed responses, status
 * 304 and errors that the servlet container writes.
 */
@TestComponent
@Order(Ordered.HIGHEST_PRECEDENCE)
class ResponseValidation extends OncePerRequestFilter {

    private static final Path DOCUMENT = Path.of("src/docs/openapi.json");
    private static final ApiContract CONTRACT =
            new ApiContract(JsonMapper.shared().readTree(DOCUMENT));
    private static final Set<String> VIOLATIONS = new ConcurrentSkipListSet<>();

    private static volatile boolean enabled;

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !enabled || !request.getRequestURI().startsWith(request.getContextPath() + "/api/");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        CopiedResponse copied = new CopiedResponse(response);
        chain.doFilter(request, copied);
        // After sendError, the container writes the body in a later dispatch.
        boolean errorPending = response.getStatus() >= 400 && response.getContentType() == null;
        // A replay has lost fields after an erasure, and the first response was validated.
        boolean replayed = response.containsHeader(Idempotency.REPLAYED);
        if (!errorPending && !replayed && !request.isAsyncStarted()) {
            String path = documentedPath(request);
            VIOLATIONS.addAll(CONTRACT.violations(new ApiContract.Response(
                    request.getMethod(), path, response.getStatus(), response.getContentType(), copied.body())));
        }
    }

    /** A sample's subject can be given as a parameter, and its response is then that of the subject's own path. */
    private static String documentedPath(HttpServletRequest request) {
        String path = request.getRequestURI().substring(request.getContextPath().length());
        String subject = path.equals("/api/audit/sample") ? request.getParameter("of") : null;
        return "gates".equals(subject) || "expenses".equals(subject) ? path + "/" + subject : path;
    }

    /** Fails the test that received an invalid response. The filter cannot, because it may run on a server thread. */
    static class Listener implements TestExecutionListener {

        @Override
        public void beforeTestClass(TestContext test) {
            Class<?> type = test.getTestClass().getNestHost();
            enabled = type.getName().endsWith("Test") || type.isAnnotationPresent(ValidatesResponses.class);
        }

        @Override
        public void afterTestMethod(TestContext test) {
            failOnViolations();
        }

        @Override
        public void afterTestClass(TestContext test) {
            failOnViolations();
        }
    }

    static void failOnViolations() {
        List<String> found = List.copyOf(VIOLATIONS);
        found.forEach(VIOLATIONS::remove);
        if (!found.isEmpty()) {
            throw new AssertionError(
                    "Responses differ from " + DOCUMENT + ":\n  " + String.join("\n  ", found)
                            + "\nCorrect the response or its declaration, then run: mvn test -Dtest=OpenApiTest -Dopenapi.write=true");
        }
    }
}
