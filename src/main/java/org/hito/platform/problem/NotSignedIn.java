package org.hito.platform.problem;

import org.springframework.http.HttpStatus;

/** Thrown if no user is signed in or the credentials are invalid (HTTP 401). */
public class NotSignedIn extends ProblemException {

    private final String challenge;

    /** @param challenge value of {@code WWW-Authenticate}: the scheme by which to sign in */
    public NotSignedIn(String messageKey, String challenge) {
        super(messageKey);
        this.challenge = challenge;
    }

    public String challenge() {
        return challenge;
    }

    @Override
    public String type() {
        return "not-signed-in";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.UNAUTHORIZED;
    }
}
