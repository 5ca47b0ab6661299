package org.hito.finance;

import java.util.Map;
import org.hito.annulment.RecordSample;

/** Test data for the generic correction and annulment test: a pledge with the wrong purpose and amount. */
class ContributionSample implements RecordSample {

    @Override
    public String type() {
        return "contribution";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        fixture.pledge(1_000);
        return new Mistake(
                () -> fixture.pledge(80_000_000, "purpose", "Misión a Lima"),
                Map.of("amount", 8_000_000, "purpose", "Misión a Quito"),
                id -> "/contributions/" + id,
                "Misión a Lima",
                "Misión a Quito");
    }
}
