package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.audit.search.AuditSearchIndex;
import org.hito.finance.MoneyFixture;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.sql.PageLimit;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/**
 * Compares the first page of a list of 50,000 rows with a list of one full page, over HTTP. The two lists belong to
 * two new initiatives in the same database.
 */
@HitoTest
class ListBench {

    private static final int MANY = 50_000;
    private static final int WARM_UP = 40;
    private static final int TURNS = 41;
    private static final Duration PATIENCE = Duration.ofSeconds(8);
    private static final Row.Aim TARGET = Row.Aim.atMost(1.5);
    private static final Table RESULTS = new Table(Path.of("target", "bench-lists.md"));

    /**
     * @param others rows that {@code enter} adds to the list besides the record
     * @param enter records the original of the copies, and returns its id
     */
    private record Subject(String page, String table, int others, Function<MoneyFixture, String> enter) {}

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    int port;

    @Autowired
    ApplicationContext context;

    @Autowired
    As as;

    @Autowired
    RecordCheck check;

    @Autowired
    DatabaseOwnerCredentials database;

    @Test
    void letters() throws Exception {
        measure(new Subject("letters", "operation_letter", 0, ListBench::letter));
    }

    @Test
    void needs() throws Exception {
        measure(new Subject("needs", "business_need", 0, ListBench::need));
    }

    @Test
    void ledger() throws Exception {
        measure(new Subject("movements", "contribution_movement", 1, ListBench::expense));
    }

    private static String letter(MoneyFixture fixture) {
        Map<String, Object> letter = Map.of(
                "direction", "INCOMING",
                "number", RecordCopies.SERIAL,
                "day", fixture.today,
                "party", "Alcaldía",
                "subject", "Invitación al foro");
        return fixture.submit(201, fixture.path() + "/letters", letter)
                .path("id")
                .asString();
    }

    private static String need(MoneyFixture fixture) {
        Map<String, Object> need = Map.of(
                "firm",
                fixture.firm("Telares"),
                "what",
                "Vender el lote " + RecordCopies.SERIAL,
                "area",
                "MARKETS",
                "source",
                "VISIT",
                "saidOn",
                fixture.today);
        return fixture.submit(201, fixture.path() + "/needs", need).path("id").asString();
    }

    private static String expense(MoneyFixture fixture) {
        String pledge = fixture.pledge(100_000_000);
        fixture.receive(pledge, 100_000_000);
        return fixture.spend(pledge, 1_000, "concept", "Feria " + RecordCopies.SERIAL, "payee", "Imprenta");
    }

    private void measure(Subject subject) throws Exception {
        MoneyFixture small = initiativeWith(subject, PageLimit.DEFAULT);
        MoneyFixture large = initiativeWith(subject, MANY);
        check.compare(small.stage.initiative());
        assertThat(check.last())
                .as("the copies agree with the audit log")
                .filteredOn(it -> it.stream().contains(small.stage.initiative().toString()))
                .isEmpty();

        compare(
                subject.page + ", team",
                open(subject, small, small.stage.director()),
                open(subject, large, large.stage.director()));
        UUID auditor = as.view("auditor").id();
        compare(subject.page + ", auditor", open(subject, small, auditor), open(subject, large, auditor));
    }

    private MoneyFixture initiativeWith(Subject subject, int rows) throws SQLException {
        MoneyFixture fixture = new MoneyFixture(context);
        String original = subject.enter.apply(fixture);
        try (Connection superuser = TestPostgres.asSuperuser(database.url())) {
            new RecordCopies(superuser, AuditStream.initiative(fixture.stage.initiative()), fixture.today)
                    .add(subject.table, original, rows - 1 - subject.others);
        }
        context.getBean(AuditSearchIndex.class).indexNewEntries();
        return fixture;
    }

    private void compare(String name, Turns.Work small, Turns.Work large) throws Exception {
        // A slow long list would use up the time for warming up.
        Turns.medians(0, 3 * WARM_UP, PATIENCE, List.of(small));
        double[] times = Turns.medians(WARM_UP, TURNS, PATIENCE, List.of(large, small, small));
        RESULTS.add(Row.of(name, times[0], times[1], Row::millis, TARGET, times[2] / times[1]));
    }

    private Turns.Work open(Subject subject, MoneyFixture fixture, UUID reader) {
        URI page = URI.create(
                "http://127.0.0.1:%d/initiatives/%s/%s".formatted(port, fixture.stage.initiative(), subject.page));
        HttpRequest request = HttpRequest.newBuilder(page)
                .header("Cookie", "SESSION=" + as.cookie(reader).getValue())
                .header("Accept", "text/html")
                .build();
        return () -> {
            long start = System.nanoTime();
            String html = http.send(request, BodyHandlers.ofString()).body();
            long nanos = System.nanoTime() - start;
            assertThat(StringUtils.countOccurrencesOf(html, "class=\"row-title\""))
                    .as("rows of %s", page)
                    .isEqualTo(PageLimit.DEFAULT);
            return nanos;
        };
    }
}
