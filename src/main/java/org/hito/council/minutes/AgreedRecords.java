package org.hito.council.minutes;

import java.util.List;
import java.util.Set;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.springframework.stereotype.Component;

/** Where the trail holds who was to do what by when, and what became of it. */
@Component
class AgreedRecords implements TrailedRecords {

    private static final String KIND = "agreed-task";
    private static final String TASK = "task";
    private static final String DROPPED = "council.task-dropped";
    private static final String REPORTED = "council.task-reported";

    private final TrailedRows rows;

    AgreedRecords(TrailedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                new Kind(
                                KIND,
                                Set.of("council.task-agreed"),
                                List.of(TASK),
                                List.of("text", "due", "agreedAt", "person", "name"),
                                Match.LAST,
                                tasks("text, due, agreed_at AS \"agreedAt\", person, name"))
                        .since("agreedAt"),
                new Kind(
                                KIND,
                                Set.of(REPORTED, DROPPED),
                                List.of(TASK),
                                List.of(AgreedTrail.SETTLED),
                                Match.COPY,
                                tasks("settled_at AS \"" + AgreedTrail.SETTLED + "\""))
                        .since(AgreedTrail.SETTLED)
                        .alwaysEntered(),
                new Kind(
                        KIND,
                        Set.of(REPORTED, DROPPED),
                        List.of(TASK),
                        List.of("agreedStatus"),
                        Match.COPY,
                        tasks("nullif(status, 'OPEN') AS \"agreedStatus\""),
                        (event, status) -> event.equals(DROPPED) ? AgreedStatus.DROPPED.name() : status),
                new Kind(KIND, Set.of(REPORTED), List.of(TASK), List.of("told"), Match.COPY, tasks("told")));
    }

    private Rows tasks(String values) {
        return rows.of(
                "/minutes/{id}",
                "minutes",
                "SELECT id AS task, minutes, body, " + values + " FROM council_agreed_task");
    }
}
