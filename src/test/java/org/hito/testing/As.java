package org.hito.testing;

import jakarta.servlet.http.Cookie;
import java.util.List;
import java.util.UUID;
import org.hito.command.Confirmation;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.TestPeople;
import org.hito.identity.TokenScope;
import org.hito.identity.token.TokenTerms;
import org.hito.identity.token.Tokens;
import org.hito.identity.web.TestSessions;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.http.HttpHeaders;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/**
 * Authenticates test requests as a user, who is created if necessary. A username from the demo data gets the role that
 * it has there; any other user gets no role.
 *
 * <pre>{@code
 * @Autowired As as;
 * mvc.perform(get("/api/me").with(as.person("director")))          // API, by token
 * mvc.perform(post("/me/tokens").with(as.visitor("director")))     // pages, by session and CSRF token
 * client.get().uri("/api/me").header("Authorization", as.bearer("director"))
 * }</pre>
 */
@TestComponent
public class As {

    private final TestPeople people;
    private final Tokens tokens;
    private final TestSessions sessions;
    private final People registered;

    As(TestPeople people, Tokens tokens, TestSessions sessions, People registered) {
        this.people = people;
        this.tokens = tokens;
        this.sessions = sessions;
        this.registered = registered;
    }

    public PersonView view(String username) {
        return people.person(username);
    }

    /** Returns the value of the {@code Authorization} header. */
    public String bearer(String username) {
        return "Bearer " + tokens.create(people.person(username).id()).token();
    }

    /** The secret of a new token that outlasts the test clock. A WORKER token needs an administrator; no topics means all. */
    public String token(UUID owner, TokenScope scope, String... topics) {
        List<String> covered = topics.length == 0 ? null : List.of(topics);
        return tokens.create(owner, new TokenTerms(owner, null, scope, CommunityCalendar.NEVER, covered))
                .token();
    }

    /** Returns the value of the {@code SESSION} cookie. */
    public String session(String username) {
        return sessions.open(people.person(username));
    }

    public RequestPostProcessor person(String username) {
        return bearing(bearer(username));
    }

    public RequestPostProcessor person(UUID id) {
        return bearing("Bearer " + tokens.create(id).token());
    }

    public static RequestPostProcessor withToken(String token) {
        return bearing("Bearer " + token);
    }

    private static RequestPostProcessor bearing(String bearer) {
        return request -> {
            request.addHeader(HttpHeaders.AUTHORIZATION, bearer);
            return request;
        };
    }

    public RequestPostProcessor visitor(String username) {
        return visiting(session(username));
    }

    public RequestPostProcessor visitor(UUID id) {
        return visiting(session(id));
    }

    /** Returns a user's session cookie, for requests that supply their own CSRF token or need none. */
    public Cookie cookie(UUID id) {
        return new Cookie("SESSION", session(id));
    }

    private String session(UUID id) {
        return sessions.open(registered.find(id).orElseThrow());
    }

    private static RequestPostProcessor visiting(String session) {
        Cookie cookie = new Cookie("SESSION", session);
        return request -> {
            request.setCookies(cookie);
            // Visitors confirm irreversible actions, unless the test gives another answer.
            if (request.getMethod().equals("POST") && request.getParameter(Confirmation.PARAMETER) == null) {
                request.addParameter(Confirmation.PARAMETER, "true");
            }
            return SecurityMockMvcRequestPostProcessors.csrf().postProcessRequest(request);
        };
    }
}
