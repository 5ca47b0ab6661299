package org.hito.assurance.search.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.hito.audit.AccessAuditWriter;
import org.hito.audit.AccessAuditWriter.Export;
import org.hito.audit.LoggedFilters;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Records read access in the audit log: every download by a signed-in user, and every page or API response that an
 * auditor reads.
 */
@Component
class AccessLog {

    /** An open page polls for its fragments every few seconds. */
    private static final Duration SAME_FRAGMENT = Duration.ofMinutes(10);

    /** Responses that show no records. */
    private static final Pattern DECORATION = Pattern.compile("^(image/|font/|text/css|\\w+/javascript)");

    /** The formats of documents that a browser may open without a file name. */
    private static final Map<String, String> DOCUMENTS =
            Map.of("application/pdf", "pdf", "application/zip", "zip", "text/csv", "csv");

    private static final Pattern TOKEN = Pattern.compile("(?<=^token=|&token=)[^&]*");

    private record Fragment(UUID reader, String address) {}

    private final Cache<Fragment, Boolean> loggedFragments;

    private final AccessAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final People people;

    AccessLog(AccessAuditWriter auditLog, CurrentUser currentUser, People people, Clock clock) {
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.people = people;
        this.loggedFragments = Caffeine.newBuilder()
                .expireAfterWrite(SAME_FRAGMENT)
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .build();
    }

    /** Called when the status and the headers are set, and the body is not yet written. */
    void responding(HttpServletRequest request, HttpServletResponse response) {
        if (response.getStatus() >= HttpServletResponse.SC_MULTIPLE_CHOICES
                || request.getMethod().equals("HEAD")
                || currentUser.get().kind() != ActingUser.Kind.PERSON) {
            return;
        }
        String type = Objects.requireNonNullElse(response.getContentType(), "").replaceFirst(";.*", "");
        String disposition = response.getHeader(HttpHeaders.CONTENT_DISPOSITION);
        String file = disposition == null ? null : fileName(disposition);
        Optional<Export> described = auditLog.describedExport(request);
        if (described.isPresent() || file != null || DOCUMENTS.containsKey(type)) {
            auditLog.logExport(described.orElseGet(() -> new Export(address(request), format(file, type))), file);
        } else if (request.getMethod().equals("GET")
                && !DECORATION.matcher(type).find()
                && people.current().has(Role.AUDITOR)) {
            read(request);
        }
    }

    private void read(HttpServletRequest request) {
        String address = address(request);
        if (request.getHeader("HX-Request") == null || request.getHeader("HX-Boosted") != null) {
            auditLog.logRead(address);
            return;
        }
        Fragment fragment = new Fragment(currentUser.person(), address);
        if (loggedFragments.getIfPresent(fragment) == null) {
            auditLog.logRead(address);
            loggedFragments.put(fragment, true);
        }
    }

    /** Null for the name that Spring gives to any response whose path has an unknown extension. */
    private static @Nullable String fileName(String disposition) {
        if (disposition.equals("inline;filename=f.txt")) {
            return null;
        }
        return Objects.requireNonNullElse(ContentDisposition.parse(disposition).getFilename(), "");
    }

    private static String format(@Nullable String file, String type) {
        String extension = StringUtils.getFilenameExtension(file);
        return extension == null ? DOCUMENTS.getOrDefault(type, type) : extension.toLowerCase(Locale.ROOT);
    }

    /** Without the secret of a personal link, which would let the readers of the log use that link. */
    private static String address(HttpServletRequest request) {
        String path = RequestPaths.of(request);
        if (request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                && variables.get("secret") instanceof String secret) {
            path = path.replace(secret, LoggedFilters.HIDDEN);
        }
        String query = request.getQueryString();
        return query == null ? path : path + "?" + TOKEN.matcher(query).replaceAll(LoggedFilters.HIDDEN);
    }
}
