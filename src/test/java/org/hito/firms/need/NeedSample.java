package org.hito.firms.need;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/**
 * Test data for the generic correction and annulment test: a need that was recorded for the wrong firm and has already
 * been answered.
 */
class NeedSample implements RecordSample {

    @Override
    public String type() {
        return "need";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> need = Map.of(
                "firm",
                fixture.firm("Telares"),
                "what",
                "Vender en Panamá",
                "area",
                "MARKETS",
                "source",
                "VISIT",
                "saidOn",
                fixture.today);
        Supplier<String> enter = () -> {
            String id = fixture.submit(201, fixture.path() + "/needs", need)
                    .path("id")
                    .asString();
            fixture.submit(
                    200, "/api/needs/" + id + "/answer", Map.of("answer", "NOTHING", "words", "Lo hace la Cámara"));
            return id;
        };
        Map<String, Object> correction =
                Map.of("firm", fixture.firm("Hilos"), "what", "Vender en Chile", "saidOn", fixture.today.minusDays(3));
        return new Mistake(enter, correction, id -> "/needs/" + id, "Vender en Panamá", "Vender en Chile");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/needs");
    }
}
