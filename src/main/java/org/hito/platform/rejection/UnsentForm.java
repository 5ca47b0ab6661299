package org.hito.platform.rejection;

import jakarta.servlet.http.HttpServletRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.platform.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * A form whose request ended in an error page. That page shows its text, and sends it again once the obstacle is gone. The text is
 * only in the response: nothing is stored.
 *
 * @param author the id of the person for whom the form was rendered
 * @param target the path and query that it was sent to
 * @param input its parameters, without the CSRF token
 */
public record UnsentForm(String author, String target, boolean multipart, Map<String, List<String>> input) {

    /** The hidden field that every form of a signed-in person has. */
    public static final String AUTHOR = "_author";

    /** The hidden field of a form whose answers are secret, such as a ballot. */
    public static final String SECRET_MARK = "_secret";

    /** A form with one of these fields is never shown again. */
    private static final Pattern SECRET = Pattern.compile("(?i).*(password|secret|token)|current");

    /** Names with an underscore control the page, apart from a list's paste box and the comment beside a task. */
    private static final Pattern CONTROL = Pattern.compile("_(?!pasted\\.|comment\\.text).*");

    /** Ids, constants and paths come from hidden fields and choices. */
    private static final Pattern NOT_TYPED = Pattern.compile("\\s*|[0-9a-f-]{36}|[A-Z]+(_[A-Z]+)*|true|false|on|/\\S*");

    /** Empty unless one of Hito's own pages sent typed text. Another site must not get a page with a valid form of its choice. */
    public static Optional<UnsentForm> of(HttpServletRequest request) {
        if (!"POST".equals(request.getMethod()) || !isFromOwnPage(request) || ProblemRenderer.prefersJson(request)) {
            return Optional.empty();
        }
        Map<String, List<String>> input = parameters(request);
        input.remove("_csrf");
        if (!input.containsKey(AUTHOR) || input.keySet().stream().anyMatch(SECRET.asMatchPredicate())) {
            return Optional.empty();
        }
        String query = request.getQueryString();
        UnsentForm form = new UnsentForm(
                Objects.requireNonNull(input.get(AUTHOR)).get(0),
                RequestPaths.of(request) + (query == null ? "" : "?" + query),
                Objects.requireNonNullElse(request.getContentType(), "").startsWith("multipart/"),
                input);
        return Optional.of(form).filter(it -> !it.texts().isEmpty());
    }

    private static boolean isFromOwnPage(HttpServletRequest request) {
        String referrer = Objects.requireNonNullElse(request.getHeader(HttpHeaders.REFERER), "");
        return referrer.startsWith(
                        ServletUriComponentsBuilder.fromContextPath(request).toUriString() + "/")
                && !RequestPaths.of(request).startsWith("//");
    }

    private static Map<String, List<String>> parameters(HttpServletRequest request) {
        Map<String, List<String>> input = new LinkedHashMap<>();
        try {
            request.getParameterMap().forEach((name, values) -> input.put(name, List.of(values)));
        } catch (IllegalStateException unreadable) {
            // The error that is being shown is this one: the request is too large or damaged.
            input.clear();
        }
        return input;
    }

    /** What the user wrote, in the order of the form. */
    public List<String> texts() {
        return input.entrySet().stream()
                .filter(it -> !CONTROL.matcher(it.getKey()).matches())
                .flatMap(it -> it.getValue().stream())
                .filter(NOT_TYPED.asMatchPredicate().negate())
                .toList();
    }

    boolean isWrittenBy(@Nullable UUID person) {
        return author.equals(String.valueOf(person));
    }
}
