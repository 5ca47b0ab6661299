package org.hito.assessment.answer;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.assessment.answer.AssessmentItem.GapTodo;
import org.hito.platform.sql.Rows;
import org.hito.workflow.teamwork.Todo;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the links between items of an assessment questionnaire and the to-dos created for them. */
@Component
class Gaps {

    private static final Rows<GapTodo> TODO = Rows.of(GapTodo.class);

    record Gap(UUID id, String scheme, String item, Todo todo) {}

    private final JdbcClient jdbc;

    Gaps(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The open to-do of each item, or else the completed one that was due last. */
    Map<String, GapTodo> todosByItem(UUID initiative, String scheme) {
        return jdbc.sql("""
                        SELECT DISTINCT ON (g.item) t.id, g.item, p.display_name AS assignee_name, t.due, t.done
                        FROM assessment_gap g JOIN inbox_todo_view t ON t.id = g.todo JOIN person_view p ON p.id = t.assignee
                        WHERE g.initiative = ? AND g.scheme = ? ORDER BY g.item, t.done, t.due DESC, t.id
                        """).params(initiative, scheme).query(TODO).list().stream()
                .collect(Collectors.toMap(GapTodo::item, it -> it));
    }

    void add(Gap gap) {
        jdbc.sql("INSERT INTO assessment_gap (id, initiative, scheme, item, todo) VALUES (?, ?, ?, ?, ?)")
                .params(gap.id, gap.todo.initiative(), gap.scheme, gap.item, gap.todo.id())
                .update();
    }
}
