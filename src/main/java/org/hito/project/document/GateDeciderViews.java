package org.hito.project.document;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentUser;
import org.hito.project.register.AuthorRole;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuthorship;
import org.hito.project.register.ProjectModels;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;

/**
 * Builds two parts of a project's view: who decides whether it passes to the next stage, and which commands the current
 * user may run now.
 */
@Component
class GateDeciderViews {

    private final GateDeciders deciders;
    private final ProjectAuthorship projectAuthorship;
    private final TaskOperations tasks;
    private final People people;
    private final CurrentUser currentUser;
    private final Commands commands;

    GateDeciderViews(
            GateDeciders deciders,
            ProjectAuthorship projectAuthorship,
            TaskOperations tasks,
            People people,
            CurrentUser currentUser,
            Commands commands) {
        this.deciders = deciders;
        this.projectAuthorship = projectAuthorship;
        this.tasks = tasks;
        this.people = people;
        this.currentUser = currentUser;
        this.commands = commands;
    }

    ProjectView.Decider of(Project project) {
        GateDeciders.Decider decider = deciders.of(project);
        Collection<UUID> ids = decider.people();
        List<AuthorRole> made = projectAuthorship.of(project).entrySet().stream()
                .filter(it -> ids.contains(it.getKey()))
                .flatMap(it -> it.getValue().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        return new ProjectView.Decider(
                decider.rule(),
                people.all(ids).values().stream()
                        .map(PersonView::displayName)
                        .sorted()
                        .toList(),
                !made.isEmpty(),
                made);
    }

    List<String> allowedCommands(Project project) {
        boolean waits = tasks.isOpen(project.id().toString(), ProjectModels.DECISIONS);
        boolean decides =
                waits && deciders.of(project).permission(currentUser.person()).isGranted();
        return Stream.concat(decides ? Stream.of("decide-gate") : Stream.empty(), commands.may(project).stream())
                .toList();
    }
}
