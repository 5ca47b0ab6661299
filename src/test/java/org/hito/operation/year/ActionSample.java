package org.hito.operation.year;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;

/** Test data for correcting and annulling records: an action that was added to an approved plan with the wrong name. */
class ActionSample implements RecordSample {

    @Override
    public String type() {
        return "action";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        CreationScene creation = scene.bean(CreationScene.class);
        // Four milestones, and the first plan.
        for (int vote = 0; vote < 5; vote++) {
            creation.workUntilNothingWaits(scene.stage);
            creation.council(scene.stage, Vote.APPROVE);
        }
        int year = scene.today.getYear();
        return new Mistake(
                () -> scene.submit(201, scene.path() + "/actions", YearTestBase.action("Tayer de empaques", year, 0))
                        .path("id")
                        .asString(),
                Map.of("name", "Taller de empaques", "owner", "Beto"),
                id -> "/initiatives/" + scene.stage.initiative() + "/years/" + year,
                "Tayer de empaques",
                "Taller de empaques");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/years/" + scene.today.getYear());
    }
}
