package org.hito.project.money;

import org.hito.platform.problem.ProblemException;
import org.hito.project.register.Project;
import org.springframework.http.HttpStatus;

/** Thrown when a project's money is frozen, so that even released money cannot be spent. */
public class FundsFrozen extends ProblemException {

    static FundsFrozen of(Project project) {
        return new FundsFrozen("problem.funds-frozen." + why(project));
    }

    /** The director may record the money of a project that has ended, but only with a reason. */
    static FundsFrozen withoutReason() {
        return new FundsFrozen("problem.funds-frozen.reason");
    }

    /** @param message the key of a message that gives the reason and the remedy */
    FundsFrozen(String message) {
        super(message);
    }

    /** Returns HELD, KILLED or CLOSED, or STOPPED for a running project with a lapsed condition. */
    public static String why(Project project) {
        return project.running() && project.stopped()
                ? "STOPPED"
                : project.status().name();
    }

    @Override
    public String type() {
        return "funds-frozen";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }
}
