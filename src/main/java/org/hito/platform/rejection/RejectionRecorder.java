package org.hito.platform.rejection;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.platform.ActingUser;
import org.hito.platform.AfterRequest;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestPaths;
import org.hito.platform.layout.LayoutUserProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Logs the rejected requests of signed-in users in the audit log, after the rejected transaction has ended. The error
 * response is sent even if logging fails.
 */
@Component
class RejectionRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(RejectionRecorder.class);

    /**
     * Auditors can see all of these records, so "not found" means a mistyped id or a record that did not exist yet on the
     * as-of date.
     */
    private static final Set<String> SEEN_BY_AUDITORS = Set.of(
            "problem.initiative-not-found",
            "problem.project-not-found",
            "problem.round-not-found",
            "problem.item-not-found",
            "problem.body-not-found",
            "problem.minutes-not-found",
            "problem.person-not-found",
            "problem.entry-not-found");

    /** Matches a milestone code, or a formatted date with or without a time. */
    private static final Pattern FIGURE = Pattern.compile("M\\d|\\d{1,2} \\p{L}{3,4}\\.? \\d{4}(, \\d{1,2}:\\d{2})?");

    private final RejectionThrottle throttle;
    private final CurrentUser currentUser;
    private final ObjectProvider<LayoutUserProvider> layoutUserProvider;

    RejectionRecorder(
            RejectionThrottle throttle,
            CurrentUser currentUser,
            ObjectProvider<LayoutUserProvider> layoutUserProvider) {
        this.layoutUserProvider = layoutUserProvider;
        this.throttle = throttle;
        this.currentUser = currentUser;
    }

    void record(Problem problem, HttpServletRequest request) {
        // each rejection is logged once, however often it was shown
        AfterRequest.takeRejection(new ServletRequestAttributes(request));
        if (!problem.recorded() || currentUser.get().kind() != ActingUser.Kind.PERSON || mistyped(problem)) {
            return;
        }
        try {
            throttle.record(new RejectionCounts.Rejection(
                    currentUser.person(),
                    problem.type(),
                    request.getMethod(),
                    RequestPaths.of(request),
                    problem.detail(),
                    loggableArguments(problem),
                    request.getRemoteAddr()));
        } catch (RuntimeException e) {
            LOG.error("A rejected request ({}) could not be written to the audit log", problem.type(), e);
        }
    }

    /**
     * Returns the message arguments if they are safe to log. A name may be user input; amounts, counts, milestones and dates
     * come only from Hito.
     */
    private static List<Object> loggableArguments(Problem problem) {
        List<Object> arguments = Arrays.asList(problem.args());
        return problem.detail().equals(problem.messageKey())
                        && arguments.stream().allMatch(it -> it instanceof Number || isLoggable(it, problem))
                ? arguments
                : List.of();
    }

    private static boolean isLoggable(Object arguments, Problem problem) {
        return arguments instanceof String text
                && (FIGURE.matcher(text).matches()
                        || text.equals(problem.members().get("currency")));
    }

    private boolean mistyped(Problem problem) {
        return SEEN_BY_AUDITORS.contains(problem.messageKey())
                && layoutUserProvider.stream()
                        .flatMap(it -> it.current().stream())
                        .anyMatch(it -> it.roles().contains("AUDITOR"));
    }
}
