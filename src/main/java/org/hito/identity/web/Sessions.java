package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.Serial;
import java.io.Serializable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.identity.IdentityCheck.CheckMethod;
import org.hito.identity.NewCredentials;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.signin.SecondFactor;
import org.hito.identity.signin.SignIn;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.context.SecurityContextRepository;
import org.springframework.security.web.csrf.CsrfTokenRepository;
import org.springframework.stereotype.Component;

/** Starts and ends the browser session for every sign-in method, and writes the audit entry. */
@Component
public class Sessions {

    /** The page for the second factor. */
    public static final String SECOND_STEP = "/sign-in/passkey";

    private static final String PROVIDER = Sessions.class.getName() + ".provider";
    private static final String HALF_IN = Sessions.class.getName() + ".half-in";
    private static final Pattern NUMBER = Pattern.compile("[\\d.]+|.*:.*");
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final SignIn signIn;
    private final People people;
    private final ObjectProvider<SecondFactor> second;
    private final SecurityContextRepository contexts;
    private final CsrfTokenRepository csrfTokens;
    private final Clock clock;
    private final NewCredentials credentials;

    Sessions(
            SignIn signIn,
            People people,
            ObjectProvider<SecondFactor> second,
            SecurityContextRepository contexts,
            CsrfTokenRepository csrfTokens,
            Clock clock,
            NewCredentials credentials) {
        this.signIn = signIn;
        this.people = people;
        this.second = second;
        this.contexts = contexts;
        this.csrfTokens = csrfTokens;
        this.clock = clock;
        this.credentials = credentials;
    }

    /**
     * A sign-in through an identity provider.
     *
     * @param name the provider's display name
     * @param goesOn the provider's id if its session can be ended too, otherwise null
     */
    public record Elsewhere(String name, @Nullable String goesOn) implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;
    }

    /**
     * A person who has passed the first factor but not the second, and is still anonymous everywhere else.
     *
     * @param method null after a mailed link
     */
    private record HalfIn(
            UUID person,
            @Nullable Elsewhere elsewhere,
            Instant since,
            @Nullable CheckMethod method) implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;
    }

    /**
     * Whether browsers support passkeys at this address: over HTTPS or on localhost, and with a host name rather than an IP
     * address.
     */
    public static boolean supportsPasskeys(HttpServletRequest request) {
        String host = request.getServerName();
        return !NUMBER.matcher(host).matches() && (request.isSecure() || host.endsWith("localhost"));
    }

    public void begin(PersonView person, HttpServletRequest request, HttpServletResponse response) {
        begin(person, null, request, response);
    }

    /**
     * Signs the person in. If a second factor is required, the next page redirects to {@link #SECOND_STEP} instead; callers
     * need not handle that.
     */
    public void begin(
            PersonView person,
            @Nullable Elsewhere elsewhere,
            HttpServletRequest request,
            HttpServletResponse response) {
        begin(person, elsewhere, elsewhere == null ? CheckMethod.PASSWORD : CheckMethod.PROVIDER, request, response);
    }

    /** Such a session proves only access to the mailbox. */
    void beginByMailedLink(PersonView person, HttpServletRequest request, HttpServletResponse response) {
        begin(person, null, null, request, response);
    }

    private void begin(
            PersonView person,
            @Nullable Elsewhere elsewhere,
            @Nullable CheckMethod method,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (second.stream().anyMatch(it -> it.requiredFor(person, supportsPasskeys(request)))) {
            end(request, response);
            request.getSession().setAttribute(HALF_IN, new HalfIn(person.id(), elsewhere, clock.instant(), method));
        } else {
            enter(person, elsewhere, method, request, response);
        }
    }

    /** The page to open after {@link #begin}: the requested one, preceded by the second factor if that is needed. */
    public String next(@Nullable String to, HttpServletRequest request) {
        return partialSignIn(request).isPresent() ? ReturnPath.leadingTo(SECOND_STEP, to) : ReturnPath.checked(to);
    }

    /** Whether the person is required to have a second factor and has none yet. */
    boolean mustCreateSecondFactor(PersonView person) {
        return second.stream().anyMatch(it -> it.requiredFor(person, true) && !it.has(person.id()));
    }

    /** The person whose second factor is pending in this browser. This state expires after a short time. */
    public Optional<PersonView> awaitingSecondFactor(HttpServletRequest request) {
        return partialSignIn(request).flatMap(it -> people.find(it.person)).filter(PersonView::enabled);
    }

    /** Whether the first step of the sign-in was strong enough to create the required passkey. */
    public boolean mayCreateSecondFactor(HttpServletRequest request) {
        return partialSignIn(request)
                .filter(it -> it.method != null && credentials.proves(it.person, it.method))
                .isPresent();
    }

    /** Completes the sign-in after the second factor. */
    public void complete(PersonView person, HttpServletRequest request, HttpServletResponse response) {
        enter(
                person,
                partialSignIn(request).map(HalfIn::elsewhere).orElse(null),
                CheckMethod.PASSKEY,
                request,
                response);
    }

    /** Discards any existing session and its id, to prevent session fixation. */
    void enter(
            PersonView person,
            @Nullable Elsewhere elsewhere,
            @Nullable CheckMethod method,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (elsewhere == null) {
            signIn.recordSignIn(person);
        } else {
            signIn.recordSignIn(person, elsewhere.name);
        }
        end(request, response);
        SecurityContext context = SecurityContextHolder.createEmptyContext();
        context.setAuthentication(PersonAuthentication.forSession(person));
        SecurityContextHolder.setContext(context);
        contexts.saveContext(context, request, response);
        if (method != null) {
            credentials.presented(request.getSession(), method);
        }
        if (elsewhere != null && elsewhere.goesOn != null) {
            request.getSession().setAttribute(PROVIDER, elsewhere.goesOn);
        }
    }

    /** The identity provider at which this person's session can also be ended, or null. */
    @Nullable
    String provider(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return session == null ? null : (String) session.getAttribute(PROVIDER);
    }

    void end(HttpServletRequest request, HttpServletResponse response) {
        HttpSession session = request.getSession(false);
        if (session != null) {
            session.invalidate();
        }
        SecurityContextHolder.clearContext();
        csrfTokens.saveToken(null, request, response);
    }

    private Optional<HalfIn> partialSignIn(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return session != null
                        && session.getAttribute(HALF_IN) instanceof HalfIn half
                        && clock.instant().isBefore(half.since.plus(PATIENCE))
                ? Optional.of(half)
                : Optional.empty();
    }
}
