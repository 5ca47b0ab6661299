package org.hito.operation.goal;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.RecordSample;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;

/**
 * Test data for correcting and annulling records: a regional goal with the wrong title. It belongs to no initiative.
 */
class GoalSample implements RecordSample {

    @Override
    public String type() {
        return "goal";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> goal = Map.of(
                "code", "M-9", "title", "Triplicar patentes", "source", "DEVELOPMENT_PLAN", "reference", "Cap. 2");
        return new Mistake(
                () -> fixture.api
                        .call(201, user(fixture), "POST /api/goals", Map.of("data", goal))
                        .path("id")
                        .asString(),
                Map.of("title", "Duplicar patentes", "reference", ""),
                id -> "/goals/" + id,
                "Triplicar patentes",
                "Duplicar patentes");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of("/api/goals");
    }

    @Override
    public UUID user(MoneyFixture fixture) {
        return fixture.bean(CreationFixture.class).chair(fixture.stage);
    }

    @Override
    public int strangerStatus() {
        return 403;
    }
}
