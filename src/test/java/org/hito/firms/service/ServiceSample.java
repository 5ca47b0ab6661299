package org.hito.firms.service;

import java.util.HashMap;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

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
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> correction =
                Map.of("name", "Taller de patronaje", "line", "INNOVATION", "charging", "FREE");
        return new Mistake(
                () -> register(fixture, "Curso de bordado", "CHARGED"),
                correction,
                id -> "/services/" + id,
                "Curso de bordado",
                "Taller de patronaje");
    }

    /** A charged one costs 500,000 pesos. Returns its id. */
    static String register(MoneyFixture fixture, String name, String charging) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "initiative",
                fixture.stage.initiative(),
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
        return fixture.submit(201, "/api/services", data).path("id").asString();
    }
}
