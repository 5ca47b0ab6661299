package org.hito.journey;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.bench.Links;
import org.hito.journey.Crawler.Response;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.springframework.jdbc.core.JdbcTemplate;

/** Finds pages that run the same SQL statement, with the same values, more than twice. */
final class RepeatedStatements {

    static final List<String> USERS = List.of("auditor", "director", "chair", "council1");

    private static final int AT_MOST = 2;

    final List<String> findings = new ArrayList<>();

    /** Main pages for which nothing was recorded, which would make the check meaningless. */
    final List<String> unrecorded = new ArrayList<>();

    final Map<String, Integer> linkedPagesByUser = new HashMap<>();

    private final Links links = new Links(Depth.of(1, 2));
    private final JdbcTemplate jdbc;

    RepeatedStatements(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** Opens the main pages, and then each kind of page that links lead to, with its filters and as of an earlier day. */
    void crawl(String user, Crawler crawler) throws Exception {
        Map<String, Optional<String>> mainPages = new HashMap<>();
        for (String path : mainPages()) {
            Response response = crawler.getWithStatements(path);
            if (response.statements().isEmpty()) {
                unrecorded.add(user + " " + path);
            }
            mainPages.put(path, check(response));
        }
        Links.Reader reader =
                path -> mainPages.containsKey(path) ? mainPages.get(path) : check(crawler.getWithStatements(path));
        linkedPagesByUser.put(user, links.follow(user, reader).size());
    }

    /** Returns the page, if it opened. */
    private Optional<String> check(Response response) {
        response.statements().stream()
                // the engine reads the deployment again with each model that it loads for the first time
                .filter(it -> !it.sql().contains("ACT_RE_DEPLOYMENT"))
                .collect(groupingBy(Function.identity(), counting()))
                .forEach((statement, count) -> {
                    if (count > AT_MOST) {
                        findings.add(
                                "%s %s: %d times %s".formatted(response.user(), response.path(), count, statement));
                    }
                });
        return response.status() == 200 ? Optional.of(response.text()) : Optional.empty();
    }

    private List<String> mainPages() {
        String initiative = id("SELECT id FROM initiative WHERE status = 'OPERATING' AND demo");
        String lastEntry = id("SELECT max(seq) FROM audit_entry WHERE stream = 'initiative:" + initiative + "'");
        String sessions =
                " FROM council_session s JOIN council_body b ON b.id = s.body WHERE b.demo AND b.kind = 'PROMOTER_COUNCIL'";
        Stream<String> tabs = Stream.of(
                "",
                "/dossier",
                "/actors",
                "/funding",
                "/services",
                "/projects",
                "/council",
                "/history",
                // the entry did not exist on that day
                "/history/" + lastEntry + "?at=" + TestClock.today().minusYears(1),
                "/diagram",
                "/story",
                "/results",
                "/years");
        Stream<String> others = Stream.of(
                "/",
                "/inbox",
                "/cockpit",
                "/calendar",
                "/lately",
                "/initiatives",
                "/actors",
                "/decisions",
                "/gate-decisions",
                "/conditions",
                "/minutes",
                "/audit",
                "/audit/times",
                "/audit/times/cases",
                "/search?q=energia",
                "/me",
                "/bodies/" + id("SELECT s.body" + sessions),
                "/sessions/" + id("SELECT s.id" + sessions));
        return Stream.concat(others, tabs.map(it -> "/initiatives/" + initiative + it))
                .toList();
    }

    private String id(String sql) {
        return String.valueOf(jdbc.queryForList(sql + " LIMIT 1", Object.class).get(0));
    }
}
