package org.hito.journey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.journey.Crawler.Response;
import org.springframework.jdbc.core.JdbcTemplate;

/** Finds the text of {@link MarkedRecords} in the pages, API responses, exports and proofs that outsiders receive. */
final class ConfidentialText {

    /** Users who are not in the initiative's team. */
    static final List<String> OUTSIDERS = List.of("council1", "advisor1", "admin", "firm");

    private static final Pattern MARKS = Pattern.compile(MarkedRecords.MARK + "[a-z]+");

    private final Map<String, Map<String, Set<String>>> marksByUser = new ConcurrentHashMap<>();
    private final Set<String> paths = new TreeSet<>();

    /** @param routes every route, filled with the ids of the marked records */
    ConfidentialText(JdbcTemplate jdbc, String initiative, Set<String> routes) {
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
                "/search?q=" + MarkedRecords.MARK,
                "/api/search?q=" + MarkedRecords.MARK));
    }

    static Set<String> marks(Response response) {
        try {
            return MARKS.matcher(DownloadedText.of(response.body()))
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(response.path(), e);
        }
    }

    /** Requests every path that could show a marked record. */
    void crawl(Crawler outsider) {
        paths.forEach(outsider::visit);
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
