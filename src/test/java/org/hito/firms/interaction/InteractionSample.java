package org.hito.firms.interaction;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/** Test data for the generic correction and annulment test: a visit to a firm with the wrong subject. */
class InteractionSample implements RecordSample {

    @Override
    public String type() {
        return "interaction";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        String firm = fixture.firm("Telares");
        Map<String, Object> visit =
                Map.of("firm", firm, "kind", "VISIT", "day", fixture.today, "subject", "Planta de Bello");
        return new Mistake(
                () -> fixture.submit(201, fixture.path() + "/interactions", visit)
                        .path("id")
                        .asString(),
                Map.of("subject", "Planta de Caldas"),
                id -> "/actors/" + firm,
                "Planta de Bello",
                "Planta de Caldas");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/interactions");
    }
}
