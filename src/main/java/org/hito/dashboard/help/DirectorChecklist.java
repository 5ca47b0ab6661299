package org.hito.dashboard.help;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.identity.community.SetupChecklist.SetupStepStatus;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.list.InitiativeList.Row;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** A new director's first steps. Each is ticked when its records exist, so the checklist stores nothing. */
@Component
public class DirectorChecklist {

    record Progress(boolean task, boolean actors, boolean funding) {}

    private static final String PROGRESS = """
            SELECT EXISTS (SELECT 1 FROM inbox_task_view WHERE initiative = ANY (:ids) AND state = 'DONE') AS task,
                   EXISTS (SELECT 1 FROM actor_view WHERE initiative = ANY (:ids)) AS actors,
                   EXISTS (SELECT 1 FROM contribution_now WHERE initiative = ANY (:ids)) AS funding
            """;

    private final JdbcClient jdbc;

    DirectorChecklist(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Returns no steps once all are done or a milestone has been submitted.
     *
     * @param own the initiatives of the current user's teams
     */
    public List<SetupStepStatus> steps(List<Row> own) {
        if (own.stream().flatMap(it -> it.milestones().stream()).anyMatch(it -> it.round() > 0)) {
            return List.of();
        }
        Progress progress = jdbc.sql(PROGRESS)
                .param("ids", own.stream().map(Row::id).toArray(UUID[]::new))
                .query(Rows.of(Progress.class))
                .single();
        List<SetupStepStatus> steps = new ArrayList<>();
        add(steps, "initiative", page(own, ""), !own.isEmpty());
        add(steps, "task", "/inbox", progress.task());
        add(steps, "actors", page(own, "/actors"), progress.actors());
        add(steps, "funding", page(own, "/funding"), progress.funding());
        if (own.stream().noneMatch(it -> it.status() == InitiativeStatus.OPERATING)) {
            add(steps, "milestone", page(own, "/dossier"), false);
        }
        return allDone(steps) ? List.of() : steps;
    }

    private static String page(List<Row> own, String section) {
        return own.isEmpty() ? "/initiatives/new" : "/initiatives/" + own.get(0).id() + section;
    }

    private static void add(List<SetupStepStatus> steps, String name, String path, boolean done) {
        steps.add(new SetupStepStatus("director-" + name, path, done, false, false, !done && allDone(steps)));
    }

    private static boolean allDone(List<SetupStepStatus> steps) {
        return steps.stream().allMatch(SetupStepStatus::done);
    }
}
