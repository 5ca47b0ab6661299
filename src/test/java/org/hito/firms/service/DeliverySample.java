package org.hito.firms.service;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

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
    public Mistake prepare(MoneyFixture fixture) {
        String service = ServiceSample.register(fixture, "Curso", "CHARGED");
        String firm = fixture.firm("Telares");
        Map<String, Object> correction =
                Map.of("firm", fixture.firm("Hilos"), "day", fixture.today.minusDays(3), "notes", "Plan de mejora");
        return new Mistake(
                () -> deliver(fixture, 201, service, firm, fixture.today),
                correction,
                id -> "/services/" + service,
                "Visita de diagnóstico",
                "Plan de mejora");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of("/api/charges", "/api/service-deliveries");
    }

    /** Returns the id of the delivery. */
    static String deliver(MoneyFixture fixture, int status, String service, String firm, LocalDate day) {
        Map<String, Object> data =
                Map.of("service", service, "firm", firm, "day", day, "notes", "Visita de diagnóstico");
        return fixture.submit(status, "/api/service-deliveries", data)
                .path("id")
                .asString("");
    }
}
