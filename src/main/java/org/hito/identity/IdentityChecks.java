package org.hito.identity;

import jakarta.servlet.http.HttpSession;
import java.io.Serializable;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.SystemTime;
import org.hito.platform.problem.NotAllowed;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Remembers in the HTTP session that the user has just re-authenticated before a sensitive action. This is valid for
 * one action on one page, for five minutes.
 */
@Component
public class IdentityChecks {

    public static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final String PASSED = IdentityChecks.class.getName();

    private final ObjectProvider<IdentityCheckSource> sources;
    private final CurrentUser currentUser;
    private final Clock clock;

    IdentityChecks(ObjectProvider<IdentityCheckSource> sources, CurrentUser currentUser, Clock clock) {
        this.sources = sources;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    private record Passed(UUID person, String page, IdentityCheck check, Instant at) implements Serializable {}

    /** The checks that the current user can pass in this browser. */
    public List<IdentityCheckSource.Offer> offers() {
        return session().stream()
                .map(it -> SystemTime.of(Instant.ofEpochMilli(it.getCreationTime())))
                .flatMap(signedInAt ->
                        sources.stream().flatMap(it -> it.offers(currentUser.person(), signedInAt).stream()))
                .toList();
    }

    public boolean isOffered(IdentityCheck check) {
        return offers().stream().anyMatch(it -> it.check().equals(check));
    }

    /** The caller has verified the credential. A fragment in the page's address is ignored. */
    public void pass(String page, IdentityCheck check) {
        if (!isOffered(check)) {
            throw new NotAllowed("problem.identity-check-unavailable");
        }
        session()
                .orElseThrow()
                .setAttribute(
                        PASSED,
                        new Passed(currentUser.person(), URI.create(page).getPath(), check, clock.instant()));
    }

    public Optional<IdentityCheck> passedFor(String page) {
        return session()
                .map(it -> (Passed) it.getAttribute(PASSED))
                .filter(it -> it.person().equals(currentUser.person())
                        && it.page().equals(page)
                        && clock.instant().isBefore(it.at().plus(LIFETIME)))
                .map(Passed::check);
    }

    public void consume() {
        session().ifPresent(it -> it.removeAttribute(PASSED));
    }

    static Optional<HttpSession> session() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes
                ? Optional.ofNullable(attributes.getRequest().getSession(false))
                : Optional.empty();
    }
}
