package org.hito.project.portfolio;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;

/** Shares a project's summary or withdraws it. The council still reads a paused or closed initiative, so this works there too. */
@CommandRoute(
        name = "share-project",
        summary = "Show a project's summary to the council and in the cluster's document, or stop doing so",
        page = "/projects/{id}/sharing",
        notice = "project.sharing.saved")
public class ShareProject implements InputCommand<Project, ShareProject.SummarySharing, ShareProject.SummarySharing> {

    /** @param shared required */
    public record SummarySharing(@Nullable Boolean shared) {}

    private final ProjectAccess access;
    private final ProjectSharing sharing;

    ShareProject(ProjectAccess access, ProjectSharing sharing) {
        this.access = access;
        this.sharing = sharing;
    }

    @Override
    public Permission permission(Project project) {
        return Permission.granted()
                .unless(!access.runs(project.initiative()), () -> new NotAllowed("problem.only-team-shares"));
    }

    @Override
    public SummarySharing execute(Project project, SummarySharing input, InputCheck check) {
        if (input.shared() == null) {
            check.add(FieldError.of(ProjectSharing.SHARED, "required"));
        }
        check.validate();
        sharing.set(project, Boolean.TRUE.equals(input.shared()));
        return input;
    }
}
