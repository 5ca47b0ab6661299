package org.hito.firms.service;

import java.util.HashMap;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/**
 * Test data for the generic correction and annulment test: a paid service that should have been free, with the wrong
 * name and category.
 */
class ServiceSample implements RecordSample {

    @Override
    public String type() {
        return "service";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> correction =
                Map.of("name", "Taller de patronaje", "line", "INNOVATION", "charging", "FREE");
        return new Mistake(
                () -> register(scene, "Curso de bordado", "CHARGED"),
                correction,
                id -> "/services/" + id,
                "Curso de bordado",
                "Taller de patronaje");
    }

    /** A charged one costs 500,000 pesos. Returns its id. */
    static String register(MoneyScene scene, String name, String charging) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "initiative",
                scene.stage.initiative(),
                "name",
                name,
                "line",
                "TRAINING",
                "charging",
                charging,
                "description",
                "Veinte horas"));
        if (charging.equals("CHARGED")) {
            data.putAll(Map.of("price", 500_000, "currency", "COP"));
        }
        return scene.submit(201, "/api/services", data).path("id").asString();
    }
}
