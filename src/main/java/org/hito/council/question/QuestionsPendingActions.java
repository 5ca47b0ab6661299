package org.hito.council.question;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists members' unanswered questions as pending actions for the director, until the vote ends. */
@Component
class QuestionsPendingActions implements PendingActions {

    private static final String OPEN = """
            SELECT r.id AS round, i.title, count(*) AS questions FROM council_question q JOIN council_item i ON i.id = q.item
            JOIN council_round r ON r.item = i.id
              AND (r.status = 'OPEN' OR (r.status = 'HELD' AND r.resumed_at IS NULL)) JOIN initiative_view n ON n.id = i.initiative
            WHERE q.answer IS NULL AND n.director = ? GROUP BY r.id, i.title ORDER BY min(q.asked_at)
            """;

    private record Waiting(UUID round, String title, int questions) {}

    private final JdbcClient jdbc;
    private final CurrentUser currentUser;

    QuestionsPendingActions(JdbcClient jdbc, CurrentUser currentUser) {
        this.jdbc = jdbc;
        this.currentUser = currentUser;
    }

    @Override
    public List<PendingAction> mine() {
        return jdbc.sql(OPEN).param(currentUser.person()).query(Waiting.class).list().stream()
                .map(it -> new PendingAction(
                        "council.question.awaited",
                        Map.of("title", it.title(), "questions", String.valueOf(it.questions())),
                        "/rounds/" + it.round() + "#questions"))
                .toList();
    }
}
