package org.hito.finance;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;

/** Test data for the generic correction and annulment test: a receipt with the wrong description and amount. */
class MovementSample implements RecordSample {

    @Override
    public String type() {
        return "movement";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        String pledge = fixture.pledge(80_000_000);
        return new Mistake(
                () -> fixture.receive(pledge, 45_000_000, "concept", "Giro equivocado"),
                Map.of("amount", 4_500_000, "concept", "Giro correcto"),
                id -> "/movements/" + id,
                "Giro equivocado",
                "Giro correcto");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/movements", fixture.path() + "/funding");
    }
}
