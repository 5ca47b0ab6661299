package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.hito.audit.record.RecordTypes;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Marked text in confidential records reaches the team, and nobody else through any page, endpoint, export, proof or mail. */
@DemoTest
@TestInstance(Lifecycle.PER_CLASS)
class ConfidentialTextIT {

    private static final Pattern MARKS = Pattern.compile(MarkedRecords.MARK + "[a-z]+");

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    int port;

    @Autowired
    RecordTypes types;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    private MarkedRecords records;
    private String initiative;
    private final Set<String> paths = new TreeSet<>();

    @BeforeAll
    void markRecords() {
        initiative = jdbc.queryForObject("SELECT id::text FROM initiative WHERE name LIKE 'Energía%'", String.class);
        ApiClient client = new ApiClient(port, as);
        records = new MarkedRecords(client, jdbc, initiative);
        records.create();

        for (String path : new ReadablePaths(mappings, types, jdbc, client, 1, records.ids).all()) {
            // the demonstration's mailbox shows everybody's mail; recipients are checked separately
            if (!path.startsWith("/mails")) {
                paths.add(path);
            }
        }
        String history = "/initiatives/" + initiative + "/history";
        jdbc.queryForList(
                        "SELECT seq FROM audit_value WHERE stream = ? AND data LIKE ?",
                        Long.class,
                        "initiative:" + initiative,
                        "%" + MarkedRecords.MARK + "%")
                .forEach(seq -> paths.addAll(List.of(history + "/" + seq, "/api" + history + "/" + seq)));
        paths.addAll(List.of(
                "/api/audit/events.ocel.json?initiative=" + initiative,
                "/charges?status=",
                "/search?q=" + MarkedRecords.MARK,
                "/api/search?q=" + MarkedRecords.MARK));
    }

    @ParameterizedTest
    @ValueSource(strings = {"council1", "advisor1"})
    void councilAndAdvisersFindNoMark(String person) throws Exception {
        assertThat(marksByPath(person, paths)).isEmpty();
    }

    @Test
    void anAdministratorFindsMarksOnlyInTheExportOfTheWholeCommunity() throws Exception {
        assertThat(marksByPath("admin", paths)).containsOnlyKeys("/api/community/export.zip");
    }

    @Test
    void anotherFirmFindsOnlyItsInvitationToTheEncounter() throws Exception {
        assertThat(marksByPath("firm", paths).values().stream().flatMap(Set::stream))
                .containsOnly(
                        MarkedRecords.MARK + "conveneencountername", MarkedRecords.MARK + "conveneencounterplace");
    }

    @Test
    void theTeamFindsEveryMark() throws Exception {
        Set<String> found = new TreeSet<>();
        marksByPath(
                        "director",
                        Set.of(
                                "/initiatives/" + initiative + "/history.json",
                                "/api/anchors/" + records.ids.get("anchors").get(0),
                                "/api/actors/" + records.ids.get("actors").get(0) + "/contacts"))
                .values()
                .forEach(found::addAll);

        assertThat(found).isNotEmpty().isEqualTo(records.marks);
    }

    @Test
    void noMailToSomebodyOutsideTheTeamHasAMark() {
        assertThat(jdbc.queryForList(
                        """
                        SELECT p.username FROM notification_mail m JOIN person p ON p.id = m.person
                        WHERE m::text LIKE ? AND p.id NOT IN (SELECT person FROM initiative_member WHERE initiative = ?::uuid)
                        """,
                        String.class,
                        "%" + MarkedRecords.MARK + "%",
                        initiative))
                .isEmpty();
    }

    private Map<String, Set<String>> marksByPath(String person, Set<String> read)
            throws IOException, InterruptedException {
        String session = "SESSION=" + as.session(person);
        String bearer = as.bearer(person);
        Map<String, Set<String>> found = new TreeMap<>();
        for (String path : read) {
            boolean api = path.startsWith("/api/");
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .header("Accept", "text/html, */*")
                    .header(api ? "Authorization" : "Cookie", api ? bearer : session)
                    .build();
            MARKS.matcher(DownloadedText.of(
                            http.send(request, BodyHandlers.ofByteArray()).body()))
                    .results()
                    .map(MatchResult::group)
                    .forEach(mark ->
                            found.computeIfAbsent(path, it -> new TreeSet<>()).add(mark));
        }
        return found;
    }
}
