package org.hito.results.measurement;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/**
 * Test data for {@code EveryRecordTypeTest}, which corrects and annuls each type of record: a measurement entered with
 * the wrong indicator, value, date and source.
 */
class MeasurementSample implements RecordSample {

    @Override
    public String type() {
        return "measurement";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        String wrong = IndicatorSample.define(scene, "Empresas certificadas");
        String right = IndicatorSample.define(scene, "Empresas exportadoras");
        Map<String, Object> correction =
                Map.of("indicator", right, "value", 14, "day", scene.today.minusDays(9), "source", "Censo propio");
        return new Mistake(
                () -> measure(scene, wrong, 12, scene.today),
                correction,
                id -> "/indicators/" + wrong,
                "Sondeo rápido",
                "Censo propio");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/indicators");
    }

    /** Returns the id of the measurement. */
    static String measure(MoneyScene scene, String indicator, int value, LocalDate day) {
        Map<String, Object> data = Map.of("value", value, "day", day, "source", "Sondeo rápido");
        return scene.submit(201, "/api/indicators/" + indicator + "/measurements", data)
                .path("id")
                .asString();
    }
}
