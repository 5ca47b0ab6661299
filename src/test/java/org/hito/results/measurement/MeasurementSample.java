package org.hito.results.measurement;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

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
    public Mistake prepare(MoneyFixture fixture) {
        String wrong = IndicatorSample.define(fixture, "Empresas certificadas");
        String right = IndicatorSample.define(fixture, "Empresas exportadoras");
        Map<String, Object> correction =
                Map.of("indicator", right, "value", 14, "day", fixture.today.minusDays(9), "source", "Censo propio");
        return new Mistake(
                () -> measure(fixture, wrong, 12, fixture.today),
                correction,
                id -> "/indicators/" + wrong,
                "Sondeo rápido",
                "Censo propio");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/indicators");
    }

    /** Returns the id of the measurement. */
    static String measure(MoneyFixture fixture, String indicator, int value, LocalDate day) {
        Map<String, Object> data = Map.of("value", value, "day", day, "source", "Sondeo rápido");
        return fixture.submit(201, "/api/indicators/" + indicator + "/measurements", data)
                .path("id")
                .asString();
    }
}
