package org.hito.project.register;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.workflow.task.MyTasks;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the projects that have a decision, and those that somebody decides instead of the director. */
@Component
public class DecidedProjects {

    private record CancelledBy(UUID person) {}

    private final MyTasks tasks;
    private final JdbcClient jdbc;

    DecidedProjects(MyTasks tasks, JdbcClient jdbc) {
        this.tasks = tasks;
        this.jdbc = jdbc;
    }

    /** The projects whose gates the person decides or decided. A withdrawn gate task counts only for whoever cancelled the project. */
    public Set<UUID> by(UUID person) {
        Set<UUID> decided = new HashSet<>();
        Set<UUID> withdrawn = new HashSet<>();
        tasks.projectsInPerson(ProjectModels.GATE, person)
                .forEach(it -> (it.withdrawn() ? withdrawn : decided).add(it.project()));
        if (!withdrawn.isEmpty()) {
            decided.addAll(RequestCache.read(
                    new CancelledBy(person),
                    () -> jdbc.sql(
                                    "SELECT project FROM project_decision WHERE project = ANY (?) AND decided_by = ? AND outcome = 'KILL'")
                            .param(withdrawn.toArray(UUID[]::new))
                            .param(person)
                            .query(UUID.class)
                            .set()));
        }
        return decided;
    }

    boolean contains(UUID project) {
        return jdbc.sql("SELECT project_is_decided(?)")
                .param(project)
                .query(Boolean.class)
                .single();
    }
}
