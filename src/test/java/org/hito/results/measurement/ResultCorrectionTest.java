package org.hito.results.measurement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.TaskService;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.round.Round;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.initiative.Initiatives;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Tests correcting and annulling indicators and measurements, including the changes that need the council's approval.
 */
@HitoTest
class ResultCorrectionTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    RecordCheck check;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CreationFixture creation;

    private MoneyFixture fixture;
    private String indicator;

    @BeforeEach
    void defineIndicator() {
        fixture = new MoneyFixture(context);
        indicator = IndicatorSample.define(fixture, "Empresas certificadas");
    }

    @AfterEach
    void raisesNoAlarm() {
        assertThat(check.in(
                        Set.of(AuditStream.initiative(fixture.stage.initiative())),
                        Set.of("indicator", "measurement", "annulment")))
                .isEmpty();
    }

    @Test
    void changingUnitDirectionOrPastTargetOfAMeasuredIndicatorNeedsTheCouncil() {
        measure(12, fixture.today);
        assertThat(fixture.page("/records/indicator/" + indicator + "/correct")).contains("el cambio pasa al consejo");

        JsonNode asked = correct("name", "Sellos", "unit", "sedes", "direction", "DOWN", "targets", targets(11, 20));

        Round round = creation.openRound(fixture.stage);
        assertThat(asked.path("councilItem").asString())
                .isEqualTo(round.item().id().toString());
        assertThat(fixture.api.page(creation.chair(fixture.stage), "/rounds/" + round.id()))
                .contains("de «empresas» a «sedes»", "de «Aumentar» a «Disminuir»", "11 (", MoneyFixture.GROUNDS);
        assertThat(fixture.page("/indicators/" + indicator))
                .contains("en estudio del consejo", "/rounds/" + round.id());
        assertThat(read().path("name").asString()).isEqualTo("Sellos");
        assertThat(read().path("unit").asString()).isEqualTo("empresas");
        assertThat(read().at("/targets/0/value").asInt()).isEqualTo(12);
        assertThat(read().path("may").toString()).doesNotContain("change");
        fixture.correct(409, "indicator", indicator, "unit", "plantas");
        fixture.annul(409, "indicator", indicator);
        correct("targets", targets(12, 25));
        raisesNoAlarm();

        creation.council(fixture.stage, Vote.APPROVE);

        assertThat(read().path("unit").asString()).isEqualTo("sedes");
        assertThat(read().path("direction").asString()).isEqualTo("DOWN");
        assertThat(read().path("targets").findValuesAsString("value")).containsExactly("11", "25");
        assertThat(fixture.page("/records/indicator/" + indicator)).contains("empresas", MoneyFixture.GROUNDS);
        assertThat(fixture.page("/indicators/" + indicator)).doesNotContain("en estudio del consejo");
        assertThat(history()).contains("aprobar una corrección", "El consejo aprobó el cambio");
    }

    @Test
    void aRejectedOrRecalledRequestChangesNothing() {
        measure(12, fixture.today);
        correct("targets", targets(11, 20));
        creation.council(fixture.stage, Vote.REJECT);
        fixture.annul(200, "indicator", indicator);
        recall();
        proposeBaseline();
        fixture.correct(409, "indicator", indicator, "unit", "sedes");
        assertThat(fixture.page("/records/indicator/" + indicator))
                .contains("ya estudia un cambio de línea base")
                .doesNotContain(indicator + "/annul");
        recall();

        assertThat(read().at("/targets/0/value").asInt()).isEqualTo(12);
        assertThat(read().path("may").toString()).contains("change");
        assertThat(history()).contains("no aprobó el cambio", "retiró la solicitud", "retiró la propuesta");
    }

    @Test
    void theCouncilDecidesOnTheAnnulmentOfAMeasuredIndicator() {
        proposeBaseline();
        creation.council(fixture.stage, Vote.APPROVE);
        measure(12, fixture.today);
        String annul = "/records/indicator/" + indicator + "/annul";
        assertThat(fixture.page(annul)).contains("necesita la aprobación del consejo");

        fixture.send(302, annul, "grounds", MoneyFixture.GROUNDS);
        assertThat(creation.openRound(fixture.stage).item().title())
                .isEqualTo("Anulación del indicador Empresas certificadas");
        assertThat(read().at("/last/value").asInt()).isEqualTo(12);
        creation.council(fixture.stage, Vote.APPROVE);

        fixture.api.call(404, fixture.stage.director(), "GET /api/indicators/" + indicator, null);
        assertThat(fixture.page("/records/indicator/" + indicator)).contains(MoneyFixture.GROUNDS);
        assertThat(fixture.get("/api/notices").toString()).contains("ya se aplicó");
        assertThat(history()).contains("aprobar la anulación");
    }

    @Test
    void nameSourceAndFutureTargetOfAMeasuredIndicatorAreCorrectedAtOnce() {
        String measurement = measure(12, fixture.today);
        fixture.correct(200, "indicator", indicator, "targets", IndicatorSample.targets(fixture, 12, 25));
        fixture.correct(200, "indicator", indicator, "name", "Empresas con sello", "source", "Auditoría");

        assertThat(read().at("/targets/1/value").asInt()).isEqualTo(25);
        assertThat(fixture.page("/indicators/" + indicator))
                .contains("/records/measurement/" + measurement, "/records/indicator/" + indicator + "/correct");
        assertThat(fixture.page("/records/indicator/" + indicator + "/correct")).doesNotContain("Punto de partida");
    }

    @Test
    void twoIndicatorsCannotShareAName() {
        IndicatorSample.define(fixture, "Empleos");

        fixture.correct(422, "indicator", indicator, "name", "EMPLEOS");
        fixture.correct(200, "indicator", indicator, "name", "Empresas Certificadas");
    }

    @Test
    void aMeasurementMovesOnlyWithinItsInitiativeAndAfterTheBaseline() {
        String measurement = measure(12, fixture.today);
        String other = IndicatorSample.define(fixture, "Empleos");

        fixture.correct(
                422,
                "measurement",
                measurement,
                "indicator",
                IndicatorSample.define(new MoneyFixture(context), "Ajeno"));
        fixture.correct(422, "measurement", measurement, "day", fixture.today.plusDays(2));
        fixture.correct(422, "measurement", measurement, "day", fixture.today.minusYears(2));
        fixture.correct(200, "measurement", measurement, "indicator", other);

        assertThat(read().hasNonNull("last")).isFalse();
        assertThat(fixture.get("/api/indicators/" + other).at("/last/value").asInt())
                .isEqualTo(12);
        assertThat(check.on("/indicators/" + indicator)).isEmpty();
        assertThat(check.on("/indicators/" + other)).isEmpty();
    }

    @Test
    void aMovedMeasurementReplacesTheOneOfItsNewDateUntilItIsAnnulled() {
        String moved = measure(12, fixture.today);
        measure(13, fixture.today.minusDays(5));

        fixture.correct(200, "measurement", moved, "day", fixture.today.minusDays(5));
        assertThat(read().at("/last/value").asInt()).isEqualTo(12);

        fixture.annul(200, "measurement", moved);
        assertThat(read().at("/last/value").asInt()).isEqualTo(13);
    }

    @Test
    void theMeasuringTaskFollowsTheCorrectedDate() {
        String measurement = measure(12, fixture.today);
        String status = context.getBean(Initiatives.class)
                .get(fixture.stage.initiative())
                .status()
                .name();
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(fixture.stage.initiative())
                .update();
        try {
            fixture.correct(200, "measurement", measurement, "day", fixture.today.minusMonths(3));
            assertThat(openTasks()).isOne();

            fixture.annul(200, "measurement", measurement);
            assertThat(openTasks()).isZero();
            fixture.annul(200, "indicator", indicator);
            fixture.page("/initiatives/" + fixture.stage.initiative() + "/history");
        } finally {
            jdbc.sql("UPDATE initiative SET status = ? WHERE id = ?")
                    .params(status, fixture.stage.initiative())
                    .update();
        }
    }

    private JsonNode correct(Object... changes) {
        return fixture.correct(200, "indicator", indicator, changes);
    }

    private List<Map<String, Object>> targets(int past, int future) {
        return IndicatorSample.targets(fixture, past, future);
    }

    private void proposeBaseline() {
        Map<String, Object> data = Map.of(
                "baseline",
                8,
                "baselineDate",
                fixture.today.minusMonths(2),
                "baselineSource",
                "Censo",
                "grounds",
                "Hay un censo.",
                "targets",
                targets(12, 20));
        fixture.submit(200, "/api/indicators/" + indicator + "/baseline-changes", data);
    }

    private void recall() {
        fixture.post(
                200,
                "/api/rounds/" + creation.openRound(fixture.stage).id() + "/recall",
                Map.of("grounds", "Fue un error."));
    }

    private String history() {
        return fixture.page("/initiatives/" + fixture.stage.initiative() + "/history");
    }

    private long openTasks() {
        return context.getBean(TaskService.class)
                .createTaskQuery()
                .processInstanceBusinessKey(indicator)
                .count();
    }

    private String measure(int value, LocalDate day) {
        return MeasurementSample.measure(fixture, indicator, value, day);
    }

    private JsonNode read() {
        return fixture.get("/api/indicators/" + indicator);
    }
}
