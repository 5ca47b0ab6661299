package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.platform.rejection.ProblemRenderer;
import org.hito.platform.rejection.UnsentForm;
import org.springframework.http.HttpMethod;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;

/**
 * Redirects an anonymous user to the sign-in page, with the requested page in the URL. API clients get 401, and so does a form with
 * typed text, which the redirect would lose.
 */
class SignInEntryPoint implements AuthenticationEntryPoint {

    private final ProblemRenderer problemRenderer;

    SignInEntryPoint(ProblemRenderer problemRenderer) {
        this.problemRenderer = problemRenderer;
    }

    @Override
    public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException exception)
            throws IOException {
        boolean fragment = request.getHeader("HX-Request") != null;
        if (fragment) {
            // A redirect would put the sign-in page into the fragment; this header makes htmx leave the page.
            response.setHeader("HX-Redirect", request.getContextPath() + signIn(ReturnPath.referring(request)));
            problemRenderer.send(exception, request, response);
        } else if (ProblemRenderer.prefersJson(request)
                || UnsentForm.of(request).isPresent()) {
            problemRenderer.send(exception, request, response);
        } else {
            boolean reading = HttpMethod.GET.matches(request.getMethod());
            response.sendRedirect(request.getContextPath()
                    + signIn(reading ? ReturnPath.requested(request) : ReturnPath.referring(request)));
        }
    }

    private static String signIn(String afterwards) {
        return ReturnPath.leadingTo("/sign-in", afterwards);
    }
}
