package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/**
 * Test data for {@code EveryRecordTypeTest}, which corrects and annuls each type of record: a team member's comment
 * with a wrong word.
 */
class CommentSample implements RecordSample {

    @Override
    public String type() {
        return "comment";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        Map<String, Object> todo = Map.of("title", "Cotizar", "assignee", scene.stage.director(), "due", scene.today);
        String thread = "/api/comments/todos/"
                + scene.submit(201, scene.path() + "/todos", todo).path("id").asString();
        return new Mistake(
                () -> scene.post(201, thread, Map.of("text", "Falta la tarima"))
                        .path("id")
                        .asString(),
                Map.of("text", "Falta la carpa"),
                id -> "/initiatives/" + scene.stage.initiative() + "/comments",
                "Falta la tarima",
                "Falta la carpa");
    }

    @Override
    public List<String> unchanged(MoneyScene scene) {
        return List.of(scene.path() + "/comments");
    }
}
