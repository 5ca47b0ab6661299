package org.hito.platform.rejection;

import java.util.Map;
import org.hito.platform.problem.Busy;
import org.hito.platform.problem.NotSignedIn;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.TooManyRequests;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;

/**
 * An error response before translation.
 *
 * @param type the kebab-case name that follows {@code urn:hito:problem:}
 * @param members further members of the problem document
 * @param detail what was wrong, for the audit log; never user input
 * @param recorded whether it is written to the audit log if the user is signed in
 */
record Problem(
        String type,
        HttpStatusCode status,
        String messageKey,
        Object[] args,
        Map<String, Object> members,
        HttpHeaders headers,
        String detail,
        boolean recorded) {

    static Problem of(ProblemException exception) {
        HttpHeaders headers = new HttpHeaders();
        if (exception instanceof TooManyRequests tooManyRequests) {
            headers.set(HttpHeaders.RETRY_AFTER, String.valueOf(tooManyRequests.retryAfter()));
        } else if (exception instanceof Busy) {
            headers.set(HttpHeaders.RETRY_AFTER, String.valueOf(Busy.RETRY_AFTER_SECONDS));
        } else if (exception instanceof NotSignedIn notSignedIn) {
            headers.set(HttpHeaders.WWW_AUTHENTICATE, notSignedIn.challenge());
        }
        return new Problem(
                exception.type(),
                exception.status(),
                exception.messageKey(),
                exception.args(),
                exception.members(),
                headers,
                exception.detail(),
                exception.countsAsRejection()
                        && (exception.isByRule()
                                || worthRecording(exception.status().value())));
    }

    static Problem of(String type, int status) {
        return new Problem(
                type,
                HttpStatusCode.valueOf(status),
                "problem." + type,
                new Object[0],
                Map.of(),
                new HttpHeaders(),
                type,
                worthRecording(status));
    }

    Problem unrecorded() {
        return new Problem(type, status, messageKey, args, members, headers, detail, false);
    }

    /** The same problem with a more specific message. */
    Problem withMessage(String key, Object... values) {
        return new Problem(type, status, key, values, members, headers, key, recorded);
    }

    Problem with(HttpHeaders more) {
        return new Problem(type, status, messageKey, args, members, more, detail, recorded);
    }

    private static boolean worthRecording(int status) {
        return switch (status) {
            case 401, 403, 404, 409, 413, 415, 422, 429 -> true;
            default -> false;
        };
    }
}
