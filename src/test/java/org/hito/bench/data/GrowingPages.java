package org.hito.bench.data;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Lists the pages whose data grow as an installation is used, each with the users who open it, for performance tests.
 */
public final class GrowingPages {

    /** @param name the same in every database, unlike the path */
    public record Page(String reader, String name, String path) {}

    /** The page of the operating initiative. */
    private static final String ONE = "/initiatives/{one}";

    private static final String ERASURE = "/people/{person}/erasure";

    /** The promoter council, and the advisory council of one initiative. */
    private static final List<String> BODIES = List.of("/bodies", "/bodies/{council}", "/bodies/{advisers}");

    /** A search term that almost every name contains. */
    private static final String COMMONEST = "/search?q=de";

    /** The table sums up to 1,000 projects, so its work grows until then. {@code PortfolioPages} times it. */
    private static final String PROJECTS = "/projects?view=board";

    private GrowingPages() {}

    /** @param server a database enlarged from the demo data */
    public static List<Page> in(JdbcTemplate server) {
        String one = server.queryForObject(
                "SELECT id::text FROM initiative WHERE status = 'OPERATING' AND demo ORDER BY reference LIMIT 1",
                String.class);
        String council = server.queryForObject(
                "SELECT id::text FROM council_body WHERE kind = 'PROMOTER_COUNCIL' AND demo ORDER BY created_at LIMIT 1",
                String.class);
        String advisers = server.queryForObject(
                "SELECT id::text FROM council_body WHERE kind = 'ADVISORY_COUNCIL' AND demo ORDER BY created_at LIMIT 1",
                String.class);
        String person = server.queryForObject("SELECT id::text FROM person WHERE username = 'council1'", String.class);
        List<Page> all = new ArrayList<>();
        pages().forEach((reader, pages) -> pages.forEach(page -> all.add(new Page(
                reader,
                reader + " " + page,
                page.replace("{one}", one)
                        .replace("{person}", person)
                        .replace("{council}", council)
                        .replace("{advisers}", advisers)))));
        return all;
    }

    private static Map<String, List<String>> pages() {
        String then = "at=" + TestClock.today().minusDays(2);
        Map<String, List<String>> pages = new LinkedHashMap<>();
        pages.put(
                "director",
                List.of(
                        "/",
                        "/inbox",
                        "/initiatives",
                        PROJECTS,
                        "/decisions",
                        "/actors",
                        "/minutes",
                        "/me",
                        "/search?q=conjunta",
                        "/actors?kind=PUBLIC_LOCAL",
                        "/actors?q=xylofon",
                        "/decisions?q=xylofon",
                        COMMONEST,
                        "/lately",
                        "/conditions",
                        "/services",
                        "/communities",
                        "/mails",
                        "/cockpit",
                        "/cockpit/council",
                        "/calendar",
                        "/charges",
                        "/initiatives/brought-in",
                        ONE + "/funding",
                        "/actors/duplicates",
                        "/inbox?scope=mine",
                        ONE,
                        ONE + "/actors",
                        ONE + "/council",
                        ONE + "/history",
                        ONE + "/story",
                        ONE + "/diagram",
                        "/gate-decisions",
                        ONE + "/projects",
                        ONE + "/goals",
                        ONE + "/business-base",
                        ONE + "/letters",
                        ONE + "/needs",
                        ONE + "/todos",
                        ONE + "/comments",
                        ONE + "/assessments/ecei",
                        ONE + "/results"));
        pages.put(
                "auditor",
                List.of(
                        "/",
                        "/inbox",
                        "/initiatives",
                        "/decisions",
                        "/audit",
                        "/audit/system",
                        "/audit/system?kind=identity",
                        "/audit/sample?seed=a",
                        "/audit/times",
                        // one step that fills its list; without a step, up to a full list is read for each
                        "/audit/times/cases?model=initiative-lifecycle&element=CallActivity_Mobilisation",
                        "/audit/search?kind=document",
                        "/audit/search?words=xylofon",
                        "/audit/search?words=0123456789abcdef",
                        // waits until all streams are scanned, which the next pages need
                        "/audit/clues.json?clue=SAME_FIRM",
                        "/audit/clues?clue=SAME_FIRM",
                        "/audit/clues",
                        "/community",
                        "/lately",
                        PROJECTS,
                        "/charges",
                        "/cockpit",
                        "/findings",
                        ONE + "/enrolments",
                        ONE + "/dossier",
                        "/retention",
                        "/people/{person}",
                        ONE + "/diagram?" + then,
                        ONE + "/diagram/times/cases?model=initiative-lifecycle&" + then,
                        ONE + "/encounters?" + then,
                        ONE + "/needs?" + then,
                        ONE + "/deals?" + then,
                        ONE + "/directory?" + then,
                        "/bodies/{council}/members",
                        ONE));
        pages.put("chair", List.of("/", "/initiatives", "/decisions", "/minutes", PROJECTS, "/lately", COMMONEST, ONE));
        pages.put("council1", List.of("/", "/inbox", "/councils", "/decisions", "/calendar", PROJECTS, "/conditions"));
        pages.put("secretary", List.of("/", "/inbox", "/minutes", "/cockpit/council", COMMONEST));
        pages.put("professional", List.of("/", PROJECTS, "/calendar", "/charges", "/cockpit", "/councils"));
        pages.put(
                "admin",
                List.of(
                        "/",
                        "/people",
                        "/decisions",
                        "/calendar",
                        PROJECTS,
                        "/lately",
                        "/charges",
                        "/invitations",
                        "/mail-queue",
                        "/retention",
                        ERASURE));
        for (String reader : List.of("director", "auditor", "chair", "professional", "admin")) {
            pages.merge(
                    reader,
                    BODIES,
                    (one, other) -> Stream.concat(one.stream(), other.stream()).toList());
        }
        return pages;
    }
}
