package org.hito.firms.service;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/**
 * Test data for the generic correction and annulment test: the delivery of a paid service, recorded for the wrong firm
 * and date.
 */
class DeliverySample implements RecordSample {

    @Override
    public String type() {
        return "delivery";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        String service = ServiceSample.register(scene, "Curso", "CHARGED");
        String firm = scene.firm("Telares");
        Map<String, Object> correction =
                Map.of("firm", scene.firm("Hilos"), "day", scene.today.minusDays(3), "notes", "Plan de mejora");
        return new Mistake(
                () -> deliver(scene, 201, service, firm, scene.today),
                correction,
                id -> "/services/" + service,
                "Visita de diagnóstico",
                "Plan de mejora");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of("/api/charges", "/api/service-deliveries");
    }

    /** Returns the id of the delivery. */
    static String deliver(MoneyScene scene, int status, String service, String firm, LocalDate day) {
        Map<String, Object> data =
                Map.of("service", service, "firm", firm, "day", day, "notes", "Visita de diagnóstico");
        return scene.submit(status, "/api/service-deliveries", data).path("id").asString("");
    }
}
