package org.hito.journey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.journey.Crawler.Response;
import org.hito.platform.layout.AsOfPaths;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Detects leaks of confidential data. It searches the pages, API responses and exports that users outside a team
 * receive for the marker strings and amounts that {@link MarkedRecords} stored.
 */
final class ConfidentialText {

    /** Users who are not in the initiative's team. */
    static final List<String> OUTSIDERS = List.of("council1", "advisor1", "admin", "firm");

    /** The outsiders who voted or gave an opinion on a marked project. */
    static final List<String> CONSULTED = List.of("council1", "advisor1");

    private static final Pattern MARKS = Pattern.compile(MarkedRecords.MARK + "[a-z]+");

    /** A marked amount in any number format, but not inside a hash, an id or a longer number. */
    private static final Pattern AMOUNTS = Pattern.compile("(?<![\\w.-])7[.,]?654[.,]?3\\d\\d(?![\\w-])");

    private static final Pattern MONEY = Pattern.compile(
            "(/api)?/((projects|contributions|actors)/[^?]*|initiatives/[^/?]+(/(funding|status|actors|history|story|diagram))?)");

    private final Map<String, Map<String, Set<String>>> marksByUser = new ConcurrentHashMap<>();
    private final Set<String> paths = new TreeSet<>();
    private final List<String> pastPaths;

    /** @param routes every route, filled with the ids of the marked records */
    ConfidentialText(
            JdbcTemplate jdbc,
            String initiative,
            List<String> projects,
            Set<String> routes,
            AsOfPaths asOf,
            Instant now) {
        paths.addAll(routes);
        String history = "/initiatives/" + initiative + "/history/";
        jdbc.queryForList(
                        "SELECT seq FROM audit_value WHERE stream = ? AND data LIKE ?",
                        Long.class,
                        "initiative:" + initiative,
                        "%" + MarkedRecords.MARK + "%")
                .forEach(seq -> paths.addAll(List.of(history + seq, "/api" + history + seq)));
        paths.addAll(List.of(
                "/api/audit/events.ocel.json?initiative=" + initiative,
                "/charges?status=",
                "/gate-decisions?export=xlsx",
                "/initiatives/" + initiative + "/drill?institution=" + MarkedProjects.DEBTOR,
                "/api/initiatives/" + initiative + "/drill?institution=" + MarkedProjects.DEBTOR,
                "/initiatives/" + initiative + "/funding?export=xlsx",
                "/api/portfolio/report?format=xlsx",
                "/api/search?q=" + MarkedProjects.DEBTOR,
                "/search?q=" + MarkedRecords.MARK,
                "/api/search?q=" + MarkedRecords.MARK));
        jdbc.queryForList("""
                        SELECT '/projects/' || r.about || '/diagram/' || s.process || '/steps/' || s.element
                        FROM engine_process r JOIN engine_process p ON p.root = r.id JOIN engine_step s ON s.process = p.id
                        WHERE r.about = ANY (?) AND r.caller IS NULL AND s.type IN ('userTask', 'callActivity')
                        """, String.class, (Object) projects.toArray(String[]::new))
                .forEach(paths::add);
        projects.forEach(it -> paths.addAll(List.of(
                "/projects/" + it + "/gates/4",
                "/api/gate-decisions?project=" + it,
                "/projects/" + it + "/sheets/1",
                "/api/projects/" + it + "/sheets/1")));
        // a moment after everything was marked, so that the past has all of it
        pastPaths = paths.stream()
                .filter(it -> MONEY.matcher(it).matches() && asOf.isAsOf(it))
                .map(it -> it + "?at=" + now)
                .toList();
    }

    static Set<String> marks(Response response) {
        try {
            String text = DownloadedText.of(response.body());
            return Stream.of(MARKS, AMOUNTS)
                    .flatMap(it -> it.matcher(text).results())
                    .map(it -> it.group().replaceAll("[.,]", ""))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(response.path(), e);
        }
    }

    /** Requests every path that could show a marked record. */
    void crawl(String user, Crawler outsider) {
        paths.forEach(outsider::visit);
        if (CONSULTED.contains(user)) {
            pastPaths.forEach(outsider::visit);
        }
    }

    void check(Response response) {
        // the demonstration's mailbox shows everybody's mail, so recipients are checked separately
        if (OUTSIDERS.contains(response.user()) && !response.path().startsWith("/mails")) {
            Map<String, Set<String>> found = marksByUser.computeIfAbsent(response.user(), it -> new TreeMap<>());
            Set<String> marks = marks(response);
            if (!marks.isEmpty()) {
                found.put(response.path(), marks);
            }
        }
    }

    /** Null if no response to this user was checked. */
    Map<String, Set<String>> marksByPath(String outsider) {
        return marksByUser.get(outsider);
    }
}
