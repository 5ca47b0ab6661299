package org.hito.firms.need;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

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
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> need = Map.of(
                "firm",
                scene.firm("Telares"),
                "what",
                "Vender en Panamá",
                "area",
                "MARKETS",
                "source",
                "VISIT",
                "saidOn",
                scene.today);
        Supplier<String> enter = () -> {
            String id =
                    scene.submit(201, scene.path() + "/needs", need).path("id").asString();
            scene.submit(
                    200, "/api/needs/" + id + "/answer", Map.of("answer", "NOTHING", "words", "Lo hace la Cámara"));
            return id;
        };
        Map<String, Object> correction =
                Map.of("firm", scene.firm("Hilos"), "what", "Vender en Chile", "saidOn", scene.today.minusDays(3));
        return new Mistake(enter, correction, id -> "/needs/" + id, "Vender en Panamá", "Vender en Chile");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/needs");
    }
}
