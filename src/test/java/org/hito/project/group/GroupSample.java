package org.hito.project.group;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/** Test data for annulling records: a working group without projects. */
class GroupSample implements RecordSample {

    @Override
    public String type() {
        return "group";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> data =
                Map.of("theme", "Empaques verdes", "purpose", "Reciclar", "members", List.of(fixture.stage.director()));
        return new Mistake(
                () -> fixture.submit(201, fixture.path() + "/groups", data)
                        .path("id")
                        .asString(),
                Map.of(),
                id -> "/groups/" + id,
                "Empaques verdes",
                "Empaques verdes");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/groups");
    }
}
