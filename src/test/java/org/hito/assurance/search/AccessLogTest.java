package org.hito.assurance.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that auditors' reads and all users' downloads are recorded in the audit log automatically, without any code in
 * the controllers.
 */
@HitoTest
class AccessLogTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private UUID auditor;

    @BeforeEach
    void auditor() {
        auditor = fixture.person("auditor", "AUDITOR");
    }

    @Test
    void everyPageAndApiReadOfAnAuditorIsLoggedOnce() {
        Stage stage = fixture.registered();
        String initiative = "/initiatives/" + stage.initiative();
        List<String> pages = List.of("/", "/actors?q=textil", "/minutes", initiative + "/needs", "/audit/search");
        List<String> endpoints = List.of("/api/actors", "/api/tables", "/api" + initiative);

        pages.forEach(it -> Answer.of(mvc, 200, get(it).with(as.visitor(auditor))));
        endpoints.forEach(it -> Answer.of(mvc, 200, get(it).with(as.person(auditor))));
        Answer.of(mvc, 404, get("/projects/" + UUID.randomUUID()).with(as.visitor(auditor)));
        Answer.of(mvc, 200, get(initiative).with(as.visitor(stage.director())));

        assertThat(logged("audit.read", auditor, "path"))
                .isEqualTo(Stream.concat(pages.stream(), endpoints.stream()).toList());
        assertThat(logged("audit.read", stage.director(), "path")).isEmpty();
    }

    @Test
    void aFragmentThatIsPolledIsLoggedOnceInTenMinutes() {
        Runnable poll = () ->
                Answer.of(mvc, 200, get("/actors").header("HX-Request", "true").with(as.visitor(auditor)));
        poll.run();
        poll.run();
        assertThat(logged("audit.read", auditor, "path")).containsExactly("/actors");
        clock.advance(Duration.ofMinutes(11));
        poll.run();
        assertThat(logged("audit.read", auditor, "path")).hasSize(2);
    }

    @Test
    void theSecretOfALinkIsNotLogged() {
        Answer.of(mvc, 200, get("/actors?token=abc&q=a").with(as.visitor(auditor)));
        assertThat(logged("audit.read", auditor, "path")).containsExactly("/actors?token=…&q=a");
    }

    @Test
    void everyDownloadIsLoggedWithItsNameAndFoundByTheOrdinarySearch() {
        Stage stage = fixture.registered();
        List<String> downloads = List.of(
                "/api/portfolio/report",
                "/api/goals/progress.xlsx",
                "/api/decisions/export?format=csv",
                "/api/tables/annual-plans.csv");

        downloads.forEach(it -> Answer.bytes(mvc, 200, get(it).with(as.person(stage.director()))));

        assertThat(logged("audit.exported", stage.director(), "path")).isEqualTo(downloads);
        assertThat(logged("audit.exported", stage.director(), "format")).containsExactly("pdf", "xlsx", "csv", "csv");
        assertThat(logged("audit.exported", stage.director(), "fileName")).contains("decisions.csv");
        for (String words : List.of("exportó", "decisions.csv")) {
            assertThat(Answer.of(
                            mvc,
                            200,
                            get("/api/audit/search").param("words", words).with(as.person(auditor))))
                    .contains("audit.exported", "/api/decisions/export");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/audit/search",
                "/audit/search",
                "/audit/search.csv",
                "/api/audit/clues",
                "/api/audit/events.ocel.json"
            })
    void aYearThatNoCalendarHasIsRejected(String path) {
        for (String day : List.of("+999999999-12-31", "999999999-12-31", "-999999999-01-01")) {
            for (String parameter : List.of("from", "to")) {
                Answer.of(
                        mvc,
                        400,
                        get(path)
                                .param(parameter, day)
                                .with(path.startsWith("/api") ? as.person(auditor) : as.visitor(auditor)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"999999999", "31/12/999999999", "31 dic 999999999"})
    void outOfRangeYearIsAcceptedAsASearchTerm(String words) {
        Answer.of(mvc, 200, get("/api/audit/search").param("words", words).with(as.person(auditor)));
    }

    private List<String> logged(String event, UUID actor, String field) {
        return jdbc.queryForList("""
                SELECT audit_readable(v.data) ->> ? FROM audit_entry e JOIN audit_value v USING (stream, seq)
                WHERE e.stream = 'system' AND e.event = ? AND e.actor = ? ORDER BY e.seq
                """, String.class, field, event, actor);
    }
}
