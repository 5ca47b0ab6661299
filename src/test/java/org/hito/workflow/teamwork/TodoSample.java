package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/**
 * Test data for {@code EveryRecordTypeTest}, which corrects and annuls each type of record: a to-do entered with the
 * wrong title and due date.
 */
class TodoSample implements RecordSample {

    @Override
    public String type() {
        return "todo";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> todo = Map.of(
                "title", "Llamar al banco", "assignee", fixture.stage.director(), "due", fixture.today.plusDays(5));
        return new Mistake(
                () -> fixture.submit(201, fixture.path() + "/todos", todo)
                        .path("id")
                        .asString(),
                Map.of("title", "Llamar al fondo", "due", fixture.today.plusDays(9), "details", "Por la mañana"),
                id -> "/todos/" + id,
                "Llamar al banco",
                "Llamar al fondo");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/todos");
    }
}
