package org.hito.operation.continuity;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/** Test data for annulling records: a public plan that backs an initiative. It ends soon, so that it has a task. */
class BackingSample implements RecordSample {

    @Override
    public String type() {
        return "backing";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> data = Map.of("kind", "PLAN", "name", "Plan vial", "ends", fixture.today.plusMonths(2));
        return new Mistake(
                () -> fixture.post(201, fixture.path() + "/continuity", data)
                        .path("id")
                        .asString(),
                Map.of(),
                id -> "/initiatives/" + fixture.stage.initiative() + "/continuity",
                "Plan vial",
                "Plan vial");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/continuity");
    }
}
