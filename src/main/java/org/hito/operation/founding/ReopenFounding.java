package org.hito.operation.founding;

import java.util.Arrays;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.TaskOperations;

/**
 * Reopens the task to set up an advisory council, director or working groups that are incomplete or no longer exist. The
 * director or the team's professional may do so.
 */
@CommandRoute(
        name = "take-up-founding",
        summary = "Reopen the founding task for ADVISERS, DIRECTION or GROUPS",
        page = "/initiatives/{id}/founding/{thing}",
        operation = "founding_takeUp",
        may = "take-up")
@LocksInitiative
class ReopenFounding
        implements ButtonCommand<ReopenFounding.Subject, ReopenFounding.Subject>,
                SubjectLoader<ReopenFounding.Subject>,
                ApiView<ReopenFounding.Subject, FoundingView> {

    public record Subject(Initiative initiative, Founding founding) {}

    private static final String NOT_FOUND = "problem.founding-not-found";

    private final InitiativeAccess access;
    private final TeamAccess team;
    private final Foundings foundings;
    private final FoundingProgress progress;
    private final OpenFoundings open;
    private final TaskOperations tasks;
    private final ReadFoundings read;

    ReopenFounding(
            InitiativeAccess access,
            TeamAccess team,
            Foundings foundings,
            FoundingProgress progress,
            OpenFoundings open,
            TaskOperations tasks,
            ReadFoundings read) {
        this.access = access;
        this.team = team;
        this.foundings = foundings;
        this.progress = progress;
        this.open = open;
        this.tasks = tasks;
        this.read = read;
    }

    @Override
    public Subject find(Target target) {
        UUID id = target.id("problem.initiative-not-found");
        Founded thing = Arrays.stream(Founded.values())
                .filter(it -> it.name().equals(target.text("thing")))
                .findFirst()
                .orElseThrow(() -> new NotFound(NOT_FOUND));
        return new Subject(access.visible(id), foundings.of(id, thing).orElseThrow(() -> new NotFound(NOT_FOUND)));
    }

    @Override
    public String page(Subject subject) {
        return "/initiatives/" + subject.initiative().id() + "/founding";
    }

    @Override
    public Permission permission(Subject subject) {
        Initiative initiative = subject.initiative();
        Founding founding = subject.founding();
        return team.permission(initiative)
                .unless(
                        progress.exists(initiative, founding.thing()),
                        () -> StateConflict.harmless("problem.founded-already"))
                .unless(
                        founding.open() || tasks.isOpen(founding.id().toString(), FoundingModel.TASKS),
                        () -> StateConflict.harmless("problem.founding-open"));
    }

    @Override
    public Subject execute(Subject subject) {
        open.reopen(subject.founding());
        return subject;
    }

    @Override
    public Redirect redirect(Subject subject, Subject result, Redirect standard) {
        return standard.notice("founding.taken-up", "good");
    }

    @Override
    public FoundingView view(Subject subject) {
        return read.of(subject.initiative().id());
    }
}
