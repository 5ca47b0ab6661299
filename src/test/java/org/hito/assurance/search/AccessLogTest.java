package org.hito.assurance.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.MovableClock;
import org.hito.platform.lock.WaitLimit;
import org.hito.platform.print.Rendering;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    void anExportThatABusyServerRefusesIsNotLogged() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(2);
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        for (int i = 0; i < 2; i++) {
            Thread.ofVirtual()
                    .start(() -> Rendering.run(() -> {
                        begun.countDown();
                        return end.join();
                    }));
        }
        try {
            begun.await();
            WaitLimit.during(
                    Duration.ZERO,
                    () -> Stream.of("/api/actors.xlsx", "/api/decisions/export?format=pdf")
                            .forEach(it -> Answer.of(mvc, 503, get(it).with(as.person(auditor)))));
        } finally {
            end.complete(true);
        }
        Answer.of(mvc, 200, get("/api/actors.csv").with(as.person(auditor)));

        assertThat(logged("actor.register-exported", auditor, "format")).containsExactly("csv");
        assertThat(logged("council.decisions-exported", auditor, "format")).isEmpty();
    }

    @Test
    void everyPageAndApiReadOfAnAuditorIsLoggedOnce() {
        Stage stage = fixture.registered();
        String initiative = "/initiatives/" + stage.initiative();
        List<String> pages = List.of("/", "/actors?kind=FIRM", "/minutes", initiative + "/needs", "/audit/search");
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
        assertThat(logged("audit.read", auditor, "path")).containsExactly("/actors?token=…&q=…");
    }

    @ParameterizedTest
    @CsvSource({
        "/audit/search?words=%s&from=2026-03-01, /audit/search?words=…&from=2026-03-01",
        "/api/audit/search?person=%s&kind=task, /api/audit/search?person=…&kind=task",
        "/audit/search.csv?words=%s&reading=true, /audit/search?words=…&reading=true",
        "/search?q=%s, /search?q=…",
        "/bodies?called=%s, /bodies?called=…",
        "/people?q=%s&role=DIRECTOR&export=xlsx, /people?q=…&role=DIRECTOR&export=xlsx",
        "/api/actors.csv?q=%s&municipality=San+Gil, /api/actors.csv?q=…&municipality=San Gil",
        "/api/decisions/export?format=csv&q=%s, /api/decisions/export?format=csv&q=…"
    })
    void aSearchIsLoggedWithItsFiltersAndWithoutItsText(String url, String expected) {
        String name = "penuela" + UUID.randomUUID().toString().substring(0, 8);

        Answer.bytes(
                mvc,
                200,
                get(URI.create(url.formatted(name)))
                        .with(url.startsWith("/api") ? as.person(auditor) : as.visitor(auditor)));

        assertThat(entriesWith(name)).isZero();
        assertThat(Stream.of("audit.read", "audit.exported").flatMap(it -> logged(it, auditor, "path").stream()))
                .containsExactly(expected);
    }

    @Test
    void anErasureRemovesTheNameFromEarlierSearchesAndCheckingItDoesNotBringItBack(@Autowired AuditLog log) {
        Api api = new Api(mvc, as);
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        String surname = "Mora" + UUID.randomUUID().toString().substring(0, 8);
        String name = "Rosa " + surname;
        UUID person = fixture.person("rosa", null);
        api.call(200, admin, "PATCH /api/people/" + person, Map.of("displayName", name));
        fixture.inTransaction(() -> {
            for (String event : List.of("audit.read", "audit.exported")) {
                log.record(AuditEntry.of(AuditStream.SYSTEM, event).with("path", "/audit/search?words=" + name));
            }
            for (String event : List.of("actor.register-exported", "council.decisions-exported")) {
                log.record(AuditEntry.of(AuditStream.SYSTEM, event)
                        .with("format", "csv")
                        .with("filter", Map.of("q", name)));
            }
            return person;
        });

        api.call(204, admin, "POST /api/people/" + person + "/erasure", Map.of("ground", "REQUEST"));
        assertThat(entriesWith(surname)).isZero();

        api.get(auditor, "/api/audit/search?words=" + name);
        assertThat(entriesWith(surname)).isZero();
    }

    private Integer entriesWith(String text) {
        return jdbc.queryForObject(
                "SELECT count(*) FROM audit_value WHERE position(? IN data) > 0", Integer.class, text);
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
