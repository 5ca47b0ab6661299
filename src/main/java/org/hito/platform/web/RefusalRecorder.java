package org.hito.platform.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.platform.Actor;
import org.hito.platform.AfterRequest;
import org.hito.platform.CurrentActor;
import org.hito.platform.FramePerson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Puts what a signed-in person was refused on record. By then the refused transaction has ended; a refusal that cannot be
 * recorded is still answered.
 */
@Component
class RefusalRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(RefusalRecorder.class);

    /** Auditors see all of these: one that does not exist was mistyped, or was not there yet on the day that was asked for. */
    private static final Set<String> SEEN_BY_AUDITORS = Set.of(
            "problem.initiative-not-found",
            "problem.project-not-found",
            "problem.round-not-found",
            "problem.item-not-found",
            "problem.body-not-found",
            "problem.minutes-not-found",
            "problem.person-not-found",
            "problem.entry-not-found");

    /** A milestone, or a day with or without its time as pages write it. */
    private static final Pattern FIGURE = Pattern.compile("M\\d|\\d{1,2} \\p{L}{3,4}\\.? \\d{4}(, \\d{1,2}:\\d{2})?");

    private final RefusalFloods refusals;
    private final CurrentActor currentActor;
    private final ObjectProvider<FramePerson> people;

    RefusalRecorder(RefusalFloods refusals, CurrentActor currentActor, ObjectProvider<FramePerson> people) {
        this.people = people;
        this.refusals = refusals;
        this.currentActor = currentActor;
    }

    void record(Problem problem, HttpServletRequest request) {
        // one refusal is recorded once, however often it was told
        AfterRequest.takeTold(new ServletRequestAttributes(request));
        if (!problem.recorded() || currentActor.get().kind() != Actor.Kind.PERSON || mistyped(problem)) {
            return;
        }
        try {
            refusals.record(new RefusalCounts.Refusal(
                    currentActor.person(),
                    problem.type(),
                    request.getMethod(),
                    Paths.asked(request),
                    problem.detail(),
                    figures(problem),
                    request.getRemoteAddr()));
        } catch (RuntimeException e) {
            LOG.error("A refusal ({}) could not be recorded", problem.type(), e);
        }
    }

    /** A name may have been typed by whoever was refused; amounts, counts, milestones and days are told by Hito alone. */
    private static List<Object> figures(Problem problem) {
        List<Object> told = Arrays.asList(problem.args());
        return problem.detail().equals(problem.messageKey())
                        && told.stream().allMatch(it -> it instanceof Number || isFigure(it, problem))
                ? told
                : List.of();
    }

    private static boolean isFigure(Object told, Problem problem) {
        return told instanceof String text
                && (FIGURE.matcher(text).matches()
                        || text.equals(problem.members().get("currency")));
    }

    private boolean mistyped(Problem problem) {
        return SEEN_BY_AUDITORS.contains(problem.messageKey())
                && people.stream().flatMap(it -> it.current().stream()).anyMatch(it -> it.roles()
                        .contains("AUDITOR"));
    }
}
