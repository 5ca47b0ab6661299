package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.util.HtmlUtils;

/**
 * Tests requesting a record as of a date before it existed. The response says so and links to the record's first day,
 * but reveals nothing to users who may not see the record today.
 */
@DemoTest
@AtDepth(Depth.THOROUGH)
class AsOfBeforeCreationIT {

    private static final Pattern FIRST =
            Pattern.compile("href=\"([^\"]*at=(\\d{4}-\\d{2}-\\d{2}))\"[^>]*>Ver el estado inicial");

    private static final Pattern LINK = Pattern.compile("<a [^>]*href=\"(/[^\"]*)\"[^>]*>");

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    DateFormatter dateFormatter;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @ParameterizedTest
    @CsvSource({
        "/initiatives/%s, initiative, id",
        "/initiatives/%s/history, initiative, id",
        "/projects/%s, project, id",
        "/actors/%s, organisation, id",
        "/bodies/%s, council_body, id",
        "/people/%s, person_access, person",
        "/rounds/%s, council_round, id",
        "/conditions/%s, council_condition, id",
        "/minutes/%s, council_minutes, id",
        "/sessions/%s, council_session, id",
        "/decisions/%s, council_round WHERE status = 'CLOSED', id",
        "/opinions/%s, council_opinion_request, id",
        "/contributions/%s, contribution, id",
        "/services/%s, cluster_service, id",
        "/charges/%s, service_delivery WHERE price_amount IS NOT NULL, id",
        "/indicators/%s, results_indicator, id",
        "/needs/%s, business_need, id",
        "/networks/%s, business_network, id",
        "/anchors/%s, business_anchor, id",
        "/groups/%s, project_group, id"
    })
    void dateBeforeCreationLinksToTheRecordsFirstDay(String path, String table, String key) {
        String page = path.formatted(
                jdbc.queryForObject("SELECT %1$s FROM %2$s ORDER BY %1$s LIMIT 1".formatted(key, table), String.class));
        String answer = page(404, "auditor", page + "?at=2001-01-01");
        assertThat(answer).contains("Ese día aún no existía").doesNotContain("No encontramos");
        Matcher first = FIRST.matcher(answer);
        assertThat(first.find()).isTrue();
        page(200, "auditor", first.group(1));
        Answer.of(
                mvc,
                404,
                get(page + "?at=" + LocalDate.parse(first.group(2)).minusDays(1))
                        .with(as.visitor("auditor")));
    }

    /** These records are identified by their number within a parent record that already existed. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT '/initiatives/' || i.id || '/history/' || e.seq AS path, e.at FROM audit_entry e JOIN initiative i ON e.stream = 'initiative:' || i.id",
                "SELECT '/projects/' || project || '/sheets/' || number AS path, at FROM project_sheet",
                "SELECT '/initiatives/' || initiative || '/years/' || year AS path, begun_at AS at FROM operation_year",
                "SELECT '/initiatives/' || initiative || '/publications/' || number AS path, prepared_at AS at FROM publication_version"
            })
    void dateBeforeANumberedRecordExistedLinksToItsFirstDay(String things) {
        Map<String, Object> last =
                jdbc.queryForMap("SELECT path, at FROM (" + things + ") it ORDER BY at DESC, path DESC LIMIT 1");
        LocalDate first = calendar.dayOf(((Timestamp) last.get("at")).toInstant());
        String asked = last.get("path") + "?at=" + first.minusDays(1);

        assertThat(page(404, "auditor", asked))
                .contains("Ese día aún no existía", "at=" + first)
                .endsWith("</html>\n");
        assertThat(Answer.of(mvc, 404, get("/api" + asked).with(as.person("auditor"))))
                .contains("\"since\":\"" + first + "\"");
    }

    @Test
    void dateBeforeAProcessStartedLinksToTheDiagramsFirstDay() {
        Map<String, Object> last = jdbc.queryForMap("""
                SELECT '/initiatives/' || life.business_key_ || '/diagram/' || p.proc_inst_id_ AS path, p.start_time_ AS at
                FROM act_hi_procinst p JOIN act_hi_procinst life ON life.proc_inst_id_ = p.root_proc_inst_id_
                WHERE life.proc_def_key_ = 'initiative-lifecycle' AND p.super_process_instance_id_ = life.proc_inst_id_
                ORDER BY p.start_time_ DESC LIMIT 1
                """);
        LocalDate first = calendar.dayOf(((Timestamp) last.get("at")).toInstant());

        assertThat(page(404, "auditor", last.get("path") + "?at=" + first.minusDays(1)))
                .contains("Ese día aún no existía", "at=" + first);
        page(200, "auditor", last.get("path") + "?at=" + first);
    }

    @Test
    void missingAuditEntryIsNotFoundWithoutAFirstDay() {
        String history =
                "/initiatives/" + first("SELECT id FROM initiative ORDER BY registered_at") + "/history/999999";
        String asked = history + "?at=" + calendar.today().minusDays(1);
        assertThat(page(404, "auditor", asked)).contains("No encontramos");
        assertThat(Answer.of(mvc, 404, get("/api" + asked).with(as.person("auditor"))))
                .doesNotContain("since");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/initiatives/%s", "/rounds/%s", "/%s"})
    void unknownIdShowsThePlainNotFoundPageForAPastDate(String path) {
        assertThat(page(404, "auditor", path.formatted(UUID.randomUUID()) + "?at=2025-03-01"))
                .contains("No encontramos esta página")
                .doesNotContain("Así estaba", "class=\"as-of\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"initiative", "project"})
    void apiReturnsTheCreationDateOnlyToAuthorisedReaders(String table) {
        String id = jdbc.queryForObject("SELECT id FROM " + table + " ORDER BY id LIMIT 1", String.class);
        String asked = "/api/" + table + "s/" + id + "?at=2001-01-01";
        assertThat(Answer.of(mvc, 404, get(asked).with(as.person("auditor"))))
                .contains("urn:hito:problem:not-found")
                .containsPattern("\"since\":\"\\d{4}-\\d{2}-\\d{2}\"");
        assertThat(Answer.of(mvc, 404, get(asked).with(as.person("nobody-in-particular"))))
                .doesNotContain("since", "desde");
    }

    /** The page of an open vote polls for its count. An as-of page must not, because it would get the current count. */
    @Test
    void openVoteOffersTheLiveCountOnlyOnTheCurrentPage() {
        String round = "/rounds/"
                + jdbc.queryForObject(
                        "SELECT id FROM council_round WHERE status = 'OPEN' AND opened_at < past_change() - interval '3 days' ORDER BY id LIMIT 1",
                        UUID.class);
        assertThat(page(200, "auditor", round)).contains(round + "/count");
        assertThat(page(200, "auditor", round + "?at=" + calendar.today().minusDays(1)))
                .contains("Así estaba el")
                .doesNotContain(round + "/count");
    }

    /** On an as-of page, a user who may act today sees the same as a read-only user, and no controls. */
    @ParameterizedTest
    @CsvSource({
        "chair, bodies, Miembros, auditor",
        "council1, bodies, Miembros, auditor",
        "admin, bodies, Miembros, auditor",
        "chair, sessions, Orden del día, auditor",
        "secretary, sessions, Orden del día, auditor",
        "council1, sessions, Asistencia, auditor",
        "chair, rounds, Votantes, director"
    })
    void usersWithCommandsSeeTheFullPastPageWithoutControls(String who, String kind, String told, String like) {
        Map<String, Object> meeting = jdbc.queryForMap(
                "SELECT id AS sessions, body AS bodies, convened_at FROM council_session WHERE body IN (SELECT id FROM council_body WHERE kind = 'PROMOTER_COUNCIL') ORDER BY planned LIMIT 1");
        boolean round = kind.equals("rounds");
        Object thing = round
                ? jdbc.queryForObject(
                        "SELECT id FROM council_round WHERE status = 'OPEN' AND opened_at < past_change() - interval '3 days' ORDER BY id LIMIT 1",
                        UUID.class)
                : meeting.get(kind);
        LocalDate day = round
                ? calendar.today().minusDays(1)
                : calendar.dayOf(((Timestamp) meeting.get("convened_at")).toInstant());
        String path = "/" + kind + "/" + thing + "?at=" + day;

        String read = main(page(200, who, path));

        assertThat(read).contains("Así estaba el", told).doesNotContain("<button", "<form", "<input", "<select");
        assertThat(part(read, told)).isNotBlank().isEqualTo(part(main(page(200, like, path)), told));
    }

    private static String main(String page) {
        return page.substring(page.indexOf("<main"), page.indexOf("</main>"));
    }

    /** Returns the text below a heading, without the buttons that link to other pages. */
    private static String part(String page, String heading) {
        return page.replaceFirst("(?s).*>" + heading + "</h2>", "")
                .replaceFirst("(?s)</section>.*", "")
                .replaceAll("(?s)<a class=\"btn.*?</a>", "")
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ");
    }

    private UUID first(String query) {
        return jdbc.queryForObject(query + " LIMIT 1", UUID.class);
    }

    /** Checks one page of each kind: no link leaves the as-of date without saying so. */
    @Test
    void everyLinkKeepsTheAsOfDateOrOpensAPageMarkedAsCurrent() {
        UUID initiative = jdbc.queryForObject(
                "SELECT initiative FROM contribution GROUP BY initiative ORDER BY count(*) DESC, initiative LIMIT 1",
                UUID.class);
        LocalDate day = calendar.today().minusDays(3);
        String told = "Así estaba el " + dateFormatter.day(calendar.endOf(day));
        Deque<String> ahead = new ArrayDeque<>(List.of("/initiatives/" + initiative + "?at=" + day));
        Map<String, String> seen = new TreeMap<>();
        List<String> silent = new ArrayList<>();
        while (!ahead.isEmpty()) {
            String path = ahead.poll();
            if (seen.putIfAbsent(kind(path), path) != null) {
                continue;
            }
            String answer = page(path);
            if (answer.contains(told)) {
                links(answer).forEach(ahead::add);
            } else if (!answer.contains("Esta página muestra la información actual")
                    && !answer.contains("Esta consulta solo muestra información actual")
                    && !answer.contains("Cifras al ")) {
                silent.add(path + ": " + answer.lines().limit(12).toList());
            }
        }
        assertThat(silent).isEmpty();
        assertThat(seen)
                .containsKeys(
                        "/contributions/*",
                        "/indicators/*",
                        "/needs/*",
                        "/projects/*",
                        "/sessions/*",
                        "/actors",
                        "/opinions/*");
    }

    private String page(String path) {
        try {
            return mvc.perform(get(URI.create(path)).with(as.visitor("auditor")).locale(Locale.forLanguageTag("es")))
                    .andReturn()
                    .getResponse()
                    .getContentAsString(StandardCharsets.UTF_8);
        } catch (Exception e) {
            throw new IllegalStateException(path, e);
        }
    }

    /** Returns a page's links, except those to files, which are the same on every date, and those back to today. */
    private static List<String> links(String page) {
        return LINK.matcher(page)
                .results()
                .filter(it -> !it.group().contains("data-today") && !it.group().contains(" hidden"))
                .map(it -> HtmlUtils.htmlUnescape(it.group(1)))
                .filter(it -> !it.matches("/(documents|models|api)/.*|[^?]*(\\.[a-z]+|/pdf)(\\?.*)?"))
                .toList();
    }

    private static String kind(String path) {
        return path.replaceFirst("[?#].*", "").replaceAll("/([0-9a-f-]{36}|\\d+|[A-Z][A-Za-z0-9_-]*)(?=/|$)", "/*");
    }

    private String page(int status, String who, String path) {
        return Answer.of(mvc, status, get(path).with(as.visitor(who)).locale(Locale.forLanguageTag("es")));
    }
}
