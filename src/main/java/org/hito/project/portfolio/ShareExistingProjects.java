package org.hito.project.portfolio;

import java.util.List;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;

/** Shares the summaries of an initiative's projects at once. A project that its team chose not to share stays as it is. */
@CommandRoute(
        name = "share-existing-projects",
        summary =
                "Share the summaries of all projects of an initiative for which nobody has answered whether to share them",
        page = "/initiatives/{id}/projects/sharing",
        back = "/initiatives/{id}/projects",
        notice = "project.sharing.existing.done")
public class ShareExistingProjects implements ButtonCommand<Initiative, ShareExistingProjects.NewlyShared> {

    /** @param projects how many were shared */
    public record NewlyShared(int projects) {}

    private final InitiativeAccess access;
    private final Projects projects;
    private final ProjectSharing sharing;

    ShareExistingProjects(InitiativeAccess access, Projects projects, ProjectSharing sharing) {
        this.access = access;
        this.projects = projects;
        this.sharing = sharing;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR);
    }

    @Override
    public NewlyShared execute(Initiative initiative) {
        List<Project> unanswered = projects.all(sharing.unanswered(initiative.id()));
        unanswered.forEach(it -> sharing.set(it, true));
        return new NewlyShared(unanswered.size());
    }
}
