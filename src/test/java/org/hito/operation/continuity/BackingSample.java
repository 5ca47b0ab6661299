package org.hito.operation.continuity;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/** Test data for annulling records: a public plan that backs an initiative. It ends soon, so that it has a task. */
class BackingSample implements RecordSample {

    @Override
    public String type() {
        return "backing";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> data = Map.of("kind", "PLAN", "name", "Plan vial", "ends", scene.today.plusMonths(2));
        return new Mistake(
                () -> scene.post(201, scene.path() + "/continuity", data)
                        .path("id")
                        .asString(),
                Map.of(),
                id -> "/initiatives/" + scene.stage.initiative() + "/continuity",
                "Plan vial",
                "Plan vial");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/continuity");
    }
}
