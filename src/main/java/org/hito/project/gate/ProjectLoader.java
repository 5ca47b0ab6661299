package org.hito.project.gate;

import org.hito.command.ApiView;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.project.document.ProjectView;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;

/** Loads the project that a command acts on, and builds the command's response. */
@Component
@LocksInitiative(Projects.INITIATIVE)
class ProjectLoader implements SubjectLoader<Project>, ApiView<Project, ProjectView> {

    private final ProjectAccess access;
    private final ReadProject read;

    ProjectLoader(ProjectAccess access, ReadProject read) {
        this.access = access;
        this.read = read;
    }

    @Override
    public Project find(Target target) {
        return access.visible(target.id("problem.project-not-found"));
    }

    @Override
    public String title(Project project) {
        return project.name();
    }

    @Override
    public String page(Project project) {
        return "/projects/" + project.id();
    }

    @Override
    public ProjectView view(Project project) {
        return read.view(project);
    }
}
