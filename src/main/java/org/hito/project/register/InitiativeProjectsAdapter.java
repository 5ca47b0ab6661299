package org.hito.project.register;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.lookup.InitiativeProjects;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.springframework.stereotype.Component;

/** Implements {@link InitiativeProjects}, so that other modules can look up projects without depending on the project module. */
@Component
class InitiativeProjectsAdapter implements InitiativeProjects {

    private final Projects projects;
    private final ProjectList list;

    InitiativeProjectsAdapter(Projects projects, ProjectList list) {
        this.projects = projects;
        this.list = list;
    }

    @Override
    public List<ProjectName> all(UUID initiative) {
        return names(new ProjectFilter(initiative, null, null, null));
    }

    @Override
    public List<ProjectName> active(UUID initiative) {
        return names(new ProjectFilter(initiative, null, ProjectStatus.ACTIVE, null));
    }

    @Override
    public List<String> partners(UUID initiative) {
        List<UUID> running = projects.running(initiative);
        if (running.isEmpty()) {
            return List.of();
        }
        return projects.all(running).stream()
                .flatMap(project -> project.partners().stream())
                .map(partner -> partner.name())
                .toList();
    }

    @Override
    public String endedCondition(String column) {
        return "(SELECT status IN ('KILLED', 'CLOSED') FROM project WHERE id = " + column + ")";
    }

    @Override
    public String namesQuery() {
        return "SELECT id, name FROM project";
    }

    private List<ProjectName> names(ProjectFilter filter) {
        return PageOf.all(after -> list.page(filter, after, PageLimit.MAX))
                .map(it -> new ProjectName(it.id(), it.name()))
                .toList();
    }
}
