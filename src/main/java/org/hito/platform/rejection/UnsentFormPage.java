package org.hito.platform.rejection;

import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * What the error page offers for an {@link UnsentForm}.
 *
 * @param form null for anybody but its author
 */
public record UnsentFormPage(Reason reason, @Nullable UnsentForm form) {

    public enum Reason {
        SIGNED_OUT,
        SIGNED_IN_AGAIN,
        OTHER_ACCOUNT,
        /** The same request may succeed later. */
        TEMPORARY,
        REFUSED
    }

    private static final Set<HttpStatus> TEMPORARY =
            Set.of(HttpStatus.TOO_MANY_REQUESTS, HttpStatus.INTERNAL_SERVER_ERROR, HttpStatus.SERVICE_UNAVAILABLE);

    /** @param reader who is signed in now, if anybody */
    static UnsentFormPage of(UnsentForm form, Problem problem, @Nullable UUID reader) {
        if (reader != null && !form.isWrittenBy(reader)) {
            return new UnsentFormPage(Reason.OTHER_ACCOUNT, null);
        }
        if (problem.status() == HttpStatus.UNAUTHORIZED || problem.type().equals("csrf")) {
            return new UnsentFormPage(reader == null ? Reason.SIGNED_OUT : Reason.SIGNED_IN_AGAIN, form);
        }
        return new UnsentFormPage(TEMPORARY.contains(problem.status()) ? Reason.TEMPORARY : Reason.REFUSED, form);
    }

    /** Whether the sign-in is the obstacle, so that the page has no other error to explain. */
    public boolean isAboutSignIn() {
        return reason != Reason.TEMPORARY && reason != Reason.REFUSED;
    }

    public boolean canBeSentAgain() {
        return form != null && reason != Reason.REFUSED;
    }
}
