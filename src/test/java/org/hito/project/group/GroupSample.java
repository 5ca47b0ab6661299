package org.hito.project.group;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/** Test data for annulling records: a working group without projects. */
class GroupSample implements RecordSample {

    @Override
    public String type() {
        return "group";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> data =
                Map.of("theme", "Empaques verdes", "purpose", "Reciclar", "members", List.of(scene.stage.director()));
        return new Mistake(
                () -> scene.submit(201, scene.path() + "/groups", data)
                        .path("id")
                        .asString(),
                Map.of(),
                id -> "/groups/" + id,
                "Empaques verdes",
                "Empaques verdes");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/groups");
    }
}
