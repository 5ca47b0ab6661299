package org.hito.firms.market;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.lookup.InitiativeProjects;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

@Component
@Order(2)
class ProjectExportSupport implements ExportSupportSource {

    private final InitiativeProjects projects;

    ProjectExportSupport(InitiativeProjects projects) {
        this.projects = projects;
    }

    @Override
    public String kind() {
        return "PROJECT";
    }

    @Override
    public List<SupportOption> of(UUID initiative) {
        return projects.all(initiative).stream()
                .map(it -> new SupportOption(it.id(), it.name()))
                .toList();
    }
}
