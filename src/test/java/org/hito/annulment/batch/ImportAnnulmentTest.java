package org.hito.annulment.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Savepoints;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.IndicatorSample;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.hito.testing.Answer;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests annulling (undoing) whole imports of measurements, financial entries and people. */
@HitoTest
class ImportAnnulmentTest {

    @Autowired
    ApplicationContext context;

    private MoneyFixture fixture;

    @BeforeEach
    void anInitiative() {
        fixture = new MoneyFixture(context);
    }

    @Test
    void replacedMeasurementsReturnAndCorrectedOnesStay() {
        String indicator = IndicatorSample.define(fixture, "Sacos");
        ImportSample.paste(fixture, line(30, 11));
        String batch = ImportSample.paste(fixture, line(30, 12) + line(20, 13) + line(10, 14));
        String corrected = measurements(indicator).stream()
                .filter(it -> it.value().intValue() == 13)
                .findFirst()
                .orElseThrow()
                .id()
                .toString();
        fixture.correct(200, "measurement", corrected, "value", 15);

        JsonNode kept = fixture.annul(200, "import", batch).path("kept");

        assertThat(kept)
                .extracting(
                        it -> it.path("id").asString() + " " + it.path("reason").asString())
                .containsExactly(corrected + " CHANGED");
        assertThat(measurements(indicator))
                .extracting(it -> it.value().intValue())
                .containsExactly(11, 15);
        assertThat(fixture.page("/confirmed-imports/" + batch))
                .contains("Alguien lo cambió", MoneyFixture.GROUNDS)
                .doesNotContain("??");
        assertThat(fixture.page("/initiatives/" + fixture.stage.initiative() + "/results/lines"))
                .contains("/confirmed-imports/" + batch);
        assertThat(fixture.bean(RecordCheck.class).findAll()).isEmpty();
    }

    @Test
    void valuesFromBeforeTheBaselineAreHistory() {
        String indicator = IndicatorSample.define(fixture, "Sacos");
        JsonNode before = fixture.get(fixture.path() + "/status");
        Supplier<List<Object>> reading = () -> {
            RatedIndicator read = fixture.bean(RateIndicators.class)
                    .read(fixture.bean(Indicators.class).ofTask(UUID.fromString(indicator)));
            return List.of(read.reading(), read.reason(), read.due());
        };
        List<Object> unmeasured = reading.get();

        ImportSample.paste(fixture, line(800, 1) + line(500, 2));

        fixture.correct(
                200,
                "measurement",
                measurements(indicator).get(0).id().toString(),
                "day",
                fixture.today.minusDays(700));
        assertThat(measurements(indicator)).hasSize(2);
        assertThat(reading.get()).isEqualTo(unmeasured);
        assertThat(fixture.get(fixture.path() + "/status")).isEqualTo(before);
        assertThat(fixture.bean(JdbcClient.class)
                        .sql("SELECT due FROM results_next_measurement WHERE indicator = ?::uuid")
                        .param(indicator)
                        .query(LocalDate.class)
                        .single())
                .isEqualTo(unmeasured.get(2));
        assertThat(fixture.page("/indicators/" + indicator)).doesNotContain("??");
    }

    @Test
    void aReceiptStaysIfALaterExpenseNeedsItAndAnAnnulledRowCanBeImportedAgain() {
        String pledge = fixture.pledge(1000);
        String file = "Fecha;Tipo;Valor;Concepto;Pagado a\n%1$s;Ingreso;700;Giro;\n%1$s;Gasto;300;Taller;Imprenta\n"
                .formatted(fixture.today);
        String batch = account(pledge, file).path("import").asString();
        fixture.spend(pledge, 50);

        assertThat(fixture.annul(200, "import", batch).path("kept").findValuesAsString("reason"))
                .containsExactly("USED");

        assertThat(fixture.contribution(pledge).path("received").asInt()).isEqualTo(700);
        assertThat(fixture.contribution(pledge).path("spent").asInt()).isEqualTo(50);
        assertThat(account(pledge, file).path("added").asInt()).isEqualTo(1);
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void theInvitationsOfAListAreWithdrawn() {
        UUID administrator = fixture.bean(CreationFixture.class).person("admin", "ADMINISTRATOR");
        JsonNode list = upload(
                administrator,
                "/api/invitation-lists",
                "Nombre;Correo\nInés Roa;" + UUID.randomUUID() + "@example.org");
        JsonNode invited = fixture.api
                .call(
                        201,
                        administrator,
                        "POST /api/invitation-lists/" + list.path("id").asString() + "/send",
                        null)
                .get(0);
        String route = "POST /api/records/import/" + invited.path("import").asString() + "/annul";

        fixture.api.call(404, fixture.stage.director(), route, Map.of("grounds", MoneyFixture.GROUNDS));
        fixture.api.call(200, administrator, route, Map.of("grounds", MoneyFixture.GROUNDS));

        assertThat(fixture.api.get(administrator, "/api/invitations").path("items"))
                .filteredOn(it -> it.path("person").equals(invited.at("/sent/person")))
                .extracting(it -> it.path("state").asString())
                .containsExactly("WITHDRAWN");
    }

    @Test
    void aStepThatIsRolledBackLeavesNoAuditEntry() {
        CreationFixture creation = fixture.bean(CreationFixture.class);
        AuditLog auditLog = fixture.bean(AuditLog.class);
        Function<String, AuditEntry> entry =
                event -> AuditEntry.of(AuditStream.initiative(fixture.stage.initiative()), event);

        creation.inTransaction(() -> {
            auditLog.record(entry.apply("initiative.past-confirmed"));
            return assertThatThrownBy(() -> fixture.bean(Savepoints.class).run(() -> {
                        auditLog.record(entry.apply("initiative.past-refused"));
                        fixture.bean(AuditLog.EngineHistory.class).write();
                        throw new StateConflict("problem.not-found");
                    }))
                    .isInstanceOf(StateConflict.class);
        });

        assertThat(creation.auditEvents(fixture.stage))
                .containsOnlyOnce("initiative.past-confirmed")
                .doesNotContain("initiative.past-refused");
    }

    private String line(int daysAgo, int value) {
        return "Sacos;" + fixture.today.minusDays(daysAgo) + ";" + value + ";Censo\n";
    }

    private List<Measurement> measurements(String indicator) {
        return fixture.bean(Measurements.class).of(UUID.fromString(indicator));
    }

    private JsonNode account(String pledge, String file) {
        String imports = fixture.path() + "/movements/imports";
        JsonNode preview = upload(fixture.stage.director(), imports + "?answer=contribution:" + pledge, file);
        return fixture.post(200, imports + "/" + preview.path("id").asString() + "/confirm", Map.of());
    }

    private JsonNode upload(UUID user, String path, String text) {
        MockMultipartFile file =
                new MockMultipartFile("file", "datos.csv", null, text.getBytes(StandardCharsets.UTF_8));
        return JsonMapper.shared()
                .readTree(Answer.of(
                        fixture.api.mvc(),
                        201,
                        multipart(path).file(file).with(fixture.api.as().person(user))));
    }
}
