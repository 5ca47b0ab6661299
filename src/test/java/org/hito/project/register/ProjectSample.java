package org.hito.project.register;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;
import org.hito.journey.SchemaFiller;
import org.hito.testing.TestClock;
import tools.jackson.databind.node.ObjectNode;

/** Test data for correcting and annulling records: a project that was proposed with the wrong name. */
class ProjectSample implements RecordSample {

    @Override
    public String type() {
        return "project";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        ObjectNode data = new SchemaFiller(() -> "", (field, initial, list, row) -> null, TestClock.running())
                .fill(fixture.get("/api/forms/propose-project?initiative=" + fixture.stage.initiative()))
                .put("name", "Sello de orijen");
        return new Mistake(
                () -> fixture.post(201, fixture.path() + "/projects", Map.of("data", data))
                        .path("id")
                        .asString(),
                Map.of("name", "Marca regional"),
                id -> "/projects/" + id,
                "Sello de orijen",
                "Marca regional");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of("/api/projects", "/api/tasks");
    }
}
