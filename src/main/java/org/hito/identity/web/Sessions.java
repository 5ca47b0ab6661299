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
import org.hito.identity.SecondFactor;
import org.hito.identity.SignIn;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.context.SecurityContextRepository;
import org.springframework.security.web.csrf.CsrfTokenRepository;
import org.springframework.stereotype.Component;

/** Begins and ends the session of this browser, whichever door somebody came in by, and puts it on record. */
@Component
public class Sessions {

    /** Where somebody goes who has to show more than a password. */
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
     * Somebody came by an account elsewhere.
     *
     * @param name of the provider, as people know it
     * @param goesOn the provider, where the session there can be ended too; else null
     */
    public record Elsewhere(String name, @Nullable String goesOn) implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;
    }

    /**
     * Who has shown a password and not yet the rest; to everything else still a stranger.
     *
     * @param method null after a mailed link
     */
    private record HalfIn(UUID person, @Nullable Elsewhere elsewhere, Instant since, @Nullable CheckMethod method)
            implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;
    }

    /** Whether browsers use passkeys at this address: by https or on the same machine, and by a name, not by a number. */
    public static boolean knowPasskeys(HttpServletRequest request) {
        String host = request.getServerName();
        return !NUMBER.matcher(host).matches() && (request.isSecure() || host.endsWith("localhost"));
    }

    public void begin(PersonView person, HttpServletRequest request, HttpServletResponse response) {
        begin(person, null, request, response);
    }

    /**
     * The person is in; or, where a second factor is asked for, is led to {@link #SECOND_STEP} by the next page, whatever that is.
     * Callers need to know nothing of it.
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
        if (second.stream().anyMatch(it -> it.askedOf(person, knowPasskeys(request)))) {
            end(request, response);
            request.getSession().setAttribute(HALF_IN, new HalfIn(person.id(), elsewhere, clock.instant(), method));
        } else {
            enter(person, elsewhere, method, request, response);
        }
    }

    /** Where to go after {@link #begin}: the page that was asked for, by way of the second step if one is needed. */
    public String next(@Nullable String to, HttpServletRequest request) {
        return half(request).isPresent() ? OwnPath.leadingTo(SECOND_STEP, to) : OwnPath.checked(to);
    }

    /** Whether the person is required to have a second factor and has none yet. */
    boolean mustCreateSecondFactor(PersonView person) {
        return second.stream().anyMatch(it -> it.askedOf(person, true) && !it.has(person.id()));
    }

    /** Who has to show a second factor in this browser, for a while. */
    public Optional<PersonView> halfIn(HttpServletRequest request) {
        return half(request).flatMap(it -> people.find(it.person)).filter(PersonView::enabled);
    }

    /** Whether the first step of the sign-in was strong enough to create the required passkey. */
    public boolean mayCreateSecondFactor(HttpServletRequest request) {
        return half(request)
                .filter(it -> it.method != null && credentials.proves(it.person, it.method))
                .isPresent();
    }

    /** Whoever was half in has shown the rest. */
    public void complete(PersonView person, HttpServletRequest request, HttpServletResponse response) {
        enter(person, half(request).map(HalfIn::elsewhere).orElse(null), CheckMethod.PASSKEY, request, response);
    }

    /** A session that was there before is thrown away with its id, so that nobody can hand out one beforehand. */
    void enter(
            PersonView person,
            @Nullable Elsewhere elsewhere,
            @Nullable CheckMethod method,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (elsewhere == null) {
            signIn.began(person);
        } else {
            signIn.began(person, elsewhere.name);
        }
        end(request, response);
        SecurityContext context = SecurityContextHolder.createEmptyContext();
        context.setAuthentication(PersonAuthentication.toKeep(person));
        SecurityContextHolder.setContext(context);
        contexts.saveContext(context, request, response);
        if (method != null) {
            credentials.presented(request.getSession(), method);
        }
        if (elsewhere != null && elsewhere.goesOn != null) {
            request.getSession().setAttribute(PROVIDER, elsewhere.goesOn);
        }
    }

    /** Where a session of this person goes on that can be ended too. */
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

    private Optional<HalfIn> half(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return session != null
                        && session.getAttribute(HALF_IN) instanceof HalfIn half
                        && clock.instant().isBefore(half.since.plus(PATIENCE))
                ? Optional.of(half)
                : Optional.empty();
    }
}
