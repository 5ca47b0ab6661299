package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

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
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> todo =
                Map.of("title", "Cotizar", "assignee", fixture.stage.director(), "due", fixture.today);
        String thread = "/api/comments/todos/"
                + fixture.submit(201, fixture.path() + "/todos", todo)
                        .path("id")
                        .asString();
        return new Mistake(
                () -> fixture.post(201, thread, Map.of("text", "Falta la tarima"))
                        .path("id")
                        .asString(),
                Map.of("text", "Falta la carpa"),
                id -> "/initiatives/" + fixture.stage.initiative() + "/comments",
                "Falta la tarima",
                "Falta la carpa");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/comments");
    }
}
