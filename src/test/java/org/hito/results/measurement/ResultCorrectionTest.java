package org.hito.results.measurement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Set;
import org.camunda.bpm.engine.TaskService;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.finance.MoneyScene;
import org.hito.initiative.Initiatives;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** The rules for correcting indicators and measurements. */
@HitoTest
class ResultCorrectionTest {

    @Autowired
    ApplicationContext beans;

    @Autowired
    RecordCheck check;

    @Autowired
    JdbcClient jdbc;

    private MoneyScene scene;
    private String indicator;

    @BeforeEach
    void defineIndicator() {
        scene = new MoneyScene(beans);
        indicator = IndicatorSample.define(scene, "Empresas certificadas");
    }

    @AfterEach
    void raisesNoAlarm() {
        assertThat(check.in(
                        Set.of(AuditStream.initiative(scene.stage.initiative())),
                        Set.of("indicator", "measurement", "annulment")))
                .isEmpty();
    }

    @Test
    void aMeasuredIndicatorKeepsWhatItIsJudgedBy() {
        String measurement = measure(12, scene.today);

        assertThat(scene.correct(409, "indicator", indicator, "unit", "%").toString())
                .contains("consejo");
        scene.correct(409, "indicator", indicator, "direction", "DOWN");
        scene.correct(409, "indicator", indicator, "targets", IndicatorSample.targets(scene, 11, 20));
        scene.annul(409, "indicator", indicator);
        scene.correct(200, "indicator", indicator, "targets", IndicatorSample.targets(scene, 12, 25));
        scene.correct(200, "indicator", indicator, "name", "Empresas con sello", "source", "Auditoría");

        assertThat(read().at("/targets/1/value").asInt()).isEqualTo(25);
        assertThat(scene.page("/indicators/" + indicator))
                .contains("/records/measurement/" + measurement, "/records/indicator/" + indicator + "/correct");
        assertThat(scene.page("/records/indicator/" + indicator + "/correct")).doesNotContain("Punto de partida");
    }

    @Test
    void twoIndicatorsCannotShareAName() {
        IndicatorSample.define(scene, "Empleos");

        scene.correct(422, "indicator", indicator, "name", "EMPLEOS");
        scene.correct(200, "indicator", indicator, "name", "Empresas Certificadas");
    }

    @Test
    void aMeasurementMovesOnlyWithinItsInitiativeAndAfterTheBaseline() {
        String measurement = measure(12, scene.today);
        String other = IndicatorSample.define(scene, "Empleos");

        scene.correct(
                422, "measurement", measurement, "indicator", IndicatorSample.define(new MoneyScene(beans), "Ajeno"));
        scene.correct(422, "measurement", measurement, "day", scene.today.plusDays(2));
        scene.correct(422, "measurement", measurement, "day", scene.today.minusYears(2));
        scene.correct(200, "measurement", measurement, "indicator", other);

        assertThat(read().hasNonNull("last")).isFalse();
        assertThat(scene.get("/api/indicators/" + other).at("/last/value").asInt())
                .isEqualTo(12);
        assertThat(check.on("/indicators/" + indicator)).isEmpty();
        assertThat(check.on("/indicators/" + other)).isEmpty();
    }

    @Test
    void aMovedMeasurementReplacesTheOneOfItsNewDateUntilItIsAnnulled() {
        String moved = measure(12, scene.today);
        measure(13, scene.today.minusDays(5));

        scene.correct(200, "measurement", moved, "day", scene.today.minusDays(5));
        assertThat(read().at("/last/value").asInt()).isEqualTo(12);

        scene.annul(200, "measurement", moved);
        assertThat(read().at("/last/value").asInt()).isEqualTo(13);
    }

    @Test
    void theMeasuringTaskFollowsTheCorrectedDate() {
        String measurement = measure(12, scene.today);
        String status = beans.getBean(Initiatives.class)
                .get(scene.stage.initiative())
                .status()
                .name();
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(scene.stage.initiative())
                .update();
        try {
            scene.correct(200, "measurement", measurement, "day", scene.today.minusMonths(3));
            assertThat(openTasks()).isOne();

            scene.annul(200, "measurement", measurement);
            assertThat(openTasks()).isZero();
            scene.annul(200, "indicator", indicator);
            scene.page("/initiatives/" + scene.stage.initiative() + "/history");
        } finally {
            jdbc.sql("UPDATE initiative SET status = ? WHERE id = ?")
                    .params(status, scene.stage.initiative())
                    .update();
        }
    }

    private long openTasks() {
        return beans.getBean(TaskService.class)
                .createTaskQuery()
                .processInstanceBusinessKey(indicator)
                .count();
    }

    private String measure(int value, LocalDate day) {
        return MeasurementSample.measure(scene, indicator, value, day);
    }

    private JsonNode read() {
        return scene.get("/api/indicators/" + indicator);
    }
}
