package org.hito.operation.year;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;

/** Test data for correcting and annulling records: an action that was added to an approved plan with the wrong name. */
class ActionSample implements RecordSample {

    @Override
    public String type() {
        return "action";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        CreationFixture creation = fixture.bean(CreationFixture.class);
        // Four milestones, and the first plan.
        for (int vote = 0; vote < 5; vote++) {
            creation.completeAllSteps(fixture.stage);
            creation.council(fixture.stage, Vote.APPROVE);
        }
        int year = fixture.today.getYear();
        return new Mistake(
                () -> fixture.submit(
                                201, fixture.path() + "/actions", YearTestBase.action("Tayer de empaques", year, 0))
                        .path("id")
                        .asString(),
                Map.of("name", "Taller de empaques", "owner", "Beto"),
                id -> "/initiatives/" + fixture.stage.initiative() + "/years/" + year,
                "Tayer de empaques",
                "Taller de empaques");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/years/" + fixture.today.getYear());
    }
}
