package org.hito.firms.interaction;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/** Test data for the generic correction and annulment test: a visit to a firm with the wrong subject. */
class InteractionSample implements RecordSample {

    @Override
    public String type() {
        return "interaction";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        String firm = scene.firm("Telares");
        Map<String, Object> visit =
                Map.of("firm", firm, "kind", "VISIT", "day", scene.today, "subject", "Planta de Bello");
        return new Mistake(
                () -> scene.submit(201, scene.path() + "/interactions", visit)
                        .path("id")
                        .asString(),
                Map.of("subject", "Planta de Caldas"),
                id -> "/actors/" + firm,
                "Planta de Bello",
                "Planta de Caldas");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/interactions");
    }
}
