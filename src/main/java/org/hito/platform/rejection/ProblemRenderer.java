package org.hito.platform.rejection;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestPaths;
import org.hito.platform.layout.PageLayout;
import org.hito.platform.problem.Busy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.MessageSource;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.util.DisconnectedClientHelper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Renders an error: an RFC 9457 document for API clients, or the {@code error} page for browsers. Filters call
 * {@link #send}; code after the filters calls {@link #render}.
 */
@Component
public class ProblemRenderer {

    private static final String KEPT = ProblemRenderer.class.getName() + ".problem";
    private static final Logger LOG = LoggerFactory.getLogger(ProblemRenderer.class);

    private final MessageSource texts;
    private final LocaleResolver locales;
    private final JsonMapper json;
    private final RejectionRecorder recorder;
    private final SizeLimitMessages limits;
    private final CurrentUser currentUser;

    ProblemRenderer(
            MessageSource texts,
            LocaleResolver locales,
            JsonMapper json,
            RejectionRecorder recorder,
            SizeLimitMessages limits,
            CurrentUser currentUser) {
        this.texts = texts;
        this.locales = locales;
        this.json = json;
        this.recorder = recorder;
        this.limits = limits;
        this.currentUser = currentUser;
    }

    /** Sends an error from a filter. A page is rendered by the error dispatch that follows. */
    public void send(Throwable failure, HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (tooLate(failure, request, response)) {
            return;
        }
        Problem problem = ProblemMapper.of(failure);
        if (prefersJson(request)) {
            render(problem, failure, request, response);
            return;
        }
        request.setAttribute(KEPT, new StoredProblem(problem, failure, unsent(problem, request)));
        response.sendError(problem.status().value());
    }

    /**
     * Handles a failure inside the dispatcher. Returns the page to render, or null if the problem document has been written.
     * A failure in the middle of a response is rethrown so that the server closes the connection; otherwise the partial
     * response would look complete.
     */
    @Nullable
    ModelAndView render(Throwable failure, HttpServletRequest request, HttpServletResponse response) throws Exception {
        if (tooLate(failure, request, response)) {
            if (isClientGone(failure)) {
                return null;
            }
            throw failure instanceof Exception known ? known : new IllegalStateException(failure);
        }
        return render(ProblemMapper.of(failure), failure, request, response);
    }

    /** Renders the error that {@link #send} or the container stored. Does nothing if the response is already committed. */
    @Nullable
    ModelAndView renderStored(
            int status, @Nullable Throwable failure, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (response.isCommitted()) {
            return null;
        }
        if (request.getAttribute(KEPT) instanceof StoredProblem storedProblem) {
            return render(storedProblem.problem, storedProblem.failure, request, response);
        }
        Problem problem = failure == null ? ProblemMapper.ofStatus(status) : ProblemMapper.of(failure);
        return render(problem, failure, request, response);
    }

    private @Nullable ModelAndView render(
            Problem general, @Nullable Throwable failure, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Problem problem = limits.named(general, failure);
        recorder.record(problem, request);
        Map<String, Object> body = document(problem, failure, request);
        response.resetBuffer();
        response.setStatus(problem.status().value());
        problem.headers().forEach((name, values) -> values.forEach(value -> response.setHeader(name, value)));
        if (prefersJson(request)) {
            response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            response.getOutputStream().write(json.writeValueAsBytes(body));
            return null;
        }
        if (problem.status().is5xxServerError()) {
            request.setAttribute(PageLayout.FAILED, true);
        }
        ModelAndView page = new ModelAndView("error", body);
        UnsentFormPage unsent =
                request.getAttribute(KEPT) instanceof StoredProblem stored ? stored.unsent : unsent(problem, request);
        if (unsent != null) {
            page.setViewName("unsent-form");
            page.addObject("unsent", unsent);
        }
        page.setStatus(problem.status());
        return page;
    }

    private @Nullable UnsentFormPage unsent(Problem problem, HttpServletRequest request) {
        return UnsentForm.of(request)
                .map(it -> UnsentFormPage.of(it, problem, currentUser.get().person()))
                .orElse(null);
    }

    /** Builds the problem document for a plain HTTP status. */
    Map<String, Object> document(int status, HttpServletRequest request) {
        return document(ProblemMapper.ofStatus(status), null, request);
    }

    private Map<String, Object> document(Problem problem, @Nullable Throwable failure, HttpServletRequest request) {
        Locale language = locales.resolveLocale(request);
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("type", "urn:hito:problem:" + problem.type());
        String title = texts.getMessage("problem.title." + problem.type(), null, null, language);
        body.put(
                "title",
                title == null ? text("problem.title." + problem.status().value(), problem, language) : title);
        body.put("status", problem.status().value());
        body.put("detail", text(problem.messageKey(), problem, language));
        if (RequestPaths.of(request).startsWith("/api/engine/")) {
            // Camunda's clients show this member.
            body.put("message", body.get("detail"));
        }
        if (failure != null && NestedExceptionUtils.getMostSpecificCause(failure) instanceof Busy) {
            LOG.warn(
                    "The request {} {} was rejected because the server is busy",
                    request.getMethod(),
                    RequestPaths.of(request));
        } else if (problem.status().is5xxServerError()) {
            String reference = UUID.randomUUID().toString().substring(0, 8);
            LOG.error(
                    "Error reference {}: the request {} {} failed",
                    reference,
                    request.getMethod(),
                    RequestPaths.of(request),
                    failure);
            body.put("reference", reference);
        }
        problem.members().forEach(body::putIfAbsent);
        return body;
    }

    private String text(String key, Problem problem, Locale language) {
        String text = texts.getMessage(key, problem.args(), null, language);
        return Objects.requireNonNullElse(text, key);
    }

    /** Whether the response is already committed or the client has disconnected. */
    private static boolean tooLate(Throwable failure, HttpServletRequest request, HttpServletResponse response) {
        if (isClientGone(failure)) {
            LOG.debug("The client disconnected before the response was sent: {}", failure.toString());
            return true;
        }
        if (response.isCommitted()) {
            LOG.error(
                    "The request {} {} failed after part of its response was sent",
                    request.getMethod(),
                    RequestPaths.of(request),
                    failure);
            return true;
        }
        return false;
    }

    private static boolean isClientGone(Throwable failure) {
        return DisconnectedClientHelper.isClientDisconnectedException(failure);
    }

    /**
     * Whether to respond with a problem document: for requests under {@code /api} and those that prefer JSON. All others get
     * a page.
     */
    public static boolean prefersJson(HttpServletRequest request) {
        String path = RequestPaths.of(request);
        if (path.equals("/api") || path.startsWith("/api/")) {
            return true;
        }
        try {
            List<MediaType> accepted = MediaType.parseMediaTypes(request.getHeader("Accept"));
            return !accepted.isEmpty()
                    && (MediaType.APPLICATION_JSON.equalsTypeAndSubtype(accepted.get(0))
                            || MediaType.APPLICATION_PROBLEM_JSON.equalsTypeAndSubtype(accepted.get(0)));
        } catch (InvalidMediaTypeException e) {
            return false;
        }
    }

    /** @param unsent is read before the error dispatch, which has neither the method nor the session of the request */
    private record StoredProblem(
            Problem problem, Throwable failure, @Nullable UnsentFormPage unsent) {}
}
