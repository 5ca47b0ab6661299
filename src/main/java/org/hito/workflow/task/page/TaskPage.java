package org.hito.workflow.task.page;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.UnavailableTasks;
import org.hito.workflow.task.step.StepOwners;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Builds the view model of a task's page. */
@Component
public class TaskPage {

    /**
     * The content of a task's page.
     *
     * @param holders whoever has claimed it or was given its step, or else everyone who may do it
     * @param next the following user tasks, and the end events that an answer can lead to
     * @param elsewhere a page of another module that is better for doing the task, or null
     * @param guest whether the user holds a step that the chamber has assigned, without being in the initiative's team
     * @param obstacle why it cannot be completed yet, or null
     * @param reviewedUpTo for a review, the time of the newest answers that the page shows; otherwise null
     * @param target the date by which the director has asked for the step, or null
     * @param phasePage the page that lists the step for its team, or null
     */
    public record TaskDetails(
            TaskView task,
            State state,
            boolean personal,
            List<String> holders,
            String purpose,
            List<Models.Next> next,
            @Nullable Instant draftSavedAt,
            List<TaskAside.Section> beside,
            List<TaskAside.Line> essentials,
            @Nullable String quickComment,
            @Nullable String elsewhere,
            Place place,
            boolean guest,
            List<TaskContext.EarlierStep> earlier,
            List<String> warnings,
            @Nullable String obstacle,
            @Nullable Instant reviewedUpTo,
            @Nullable LocalDate target,
            @Nullable String phasePage,
            TaskAside.@Nullable Briefing briefing) {}

    /** The task's state for the current user, who can work on it if it is FREE or MINE. */
    public enum State {
        FREE,
        MINE,
        TAKEN,
        HELD,
        UNAVAILABLE,
        DONE,
        CANCELLED;

        public boolean workable() {
            return this == FREE || this == MINE;
        }

        /** Whether somebody else has claimed the task, or it has ended. */
        public boolean isWithOthers() {
            return this == TAKEN || this == DONE || this == CANCELLED;
        }
    }

    /** The task's position in the diagram. */
    public record Place(
            String process,
            int version,
            List<String> active,
            List<String> finished,
            List<String> flows,
            List<Line> steps) {}

    /** A user task of the diagram, in order, with its state: DONE, ACTIVE or OPEN. */
    public record Line(String name, String state) {}

    private final MyTasks myTasks;
    private final Models models;
    private final Processes processes;
    private final List<TaskAside> asides;
    private final People people;
    private final CurrentUser currentUser;
    private final TaskContext context;
    private final Team team;
    private final UnavailableTasks unavailable;
    private final ObjectProvider<NextStepFinder.AssigneeNames> assigneeNames;
    private final StepOwners owners;

    TaskPage(
            MyTasks myTasks,
            Models models,
            Processes processes,
            List<TaskAside> asides,
            People people,
            CurrentUser currentUser,
            TaskContext context,
            Team team,
            UnavailableTasks unavailable,
            ObjectProvider<NextStepFinder.AssigneeNames> assigneeNames,
            StepOwners owners) {
        this.myTasks = myTasks;
        this.models = models;
        this.processes = processes;
        this.asides = asides;
        this.people = people;
        this.currentUser = currentUser;
        this.context = context;
        this.team = team;
        this.unavailable = unavailable;
        this.assigneeNames = assigneeNames;
        this.owners = owners;
    }

    @Transactional(readOnly = true)
    public TaskDetails show(String id) {
        LoadedTask task = myTasks.load(id);
        TaskRow row = task.row();
        boolean guest = row.routing() == TaskRow.Routing.CUSTOM
                && row.initiative() != null
                && !team.has(row.initiative(), currentUser.person());
        List<TaskAside> visible = guest ? List.of() : asides;
        Optional<UUID> creating = Optional.ofNullable(row.initiative()).filter(it -> row.createsInitiative() && !guest);
        Optional<StepOwners.Owner> owner = creating.map(it -> owners.byForm(it).get(row.form()));
        State state = state(row);
        return new TaskDetails(
                myTasks.view(id),
                state,
                task.personal(),
                owner.filter(it -> row.assignee() == null)
                        .map(it -> List.of(it.name()))
                        .orElseGet(() -> holders(row)),
                visible.stream()
                        .flatMap(it -> it.instructions(row.facts()).stream())
                        .findFirst()
                        .orElseGet(() -> models.documentation(
                                row.processDefinition(), row.element(), LocaleContextHolder.getLocale())),
                next(row),
                task.draftSavedAt(),
                visible.stream()
                        .flatMap(it -> it.sectionsFor(row.facts()).stream())
                        .filter(it -> !it.lines().isEmpty())
                        .toList(),
                visible.stream()
                        .flatMap(it -> it.essentials(row.facts()).stream())
                        .toList(),
                visible.stream()
                        .flatMap(it -> it.quickComment(row.facts()).stream())
                        .findFirst()
                        .orElse(null),
                visible.stream()
                        .flatMap(it -> it.alternativePage(row.facts()).stream())
                        .findFirst()
                        .orElse(null),
                place(row),
                guest,
                context.of(id),
                visible.stream()
                        .flatMap(it -> it.warnings(row.facts()).stream())
                        .toList(),
                visible.stream()
                        .flatMap(it -> it.obstacle(row.facts()).stream())
                        .findFirst()
                        .orElse(null),
                context.reviewedUpTo(row).orElse(null),
                owner.map(StepOwners.Owner::target).orElse(null),
                creating.map(it -> "/initiatives/" + it).orElse(null),
                visible.stream()
                        .filter(it -> state.workable())
                        .flatMap(it -> it.briefing(row.facts()).stream())
                        .findFirst()
                        .orElse(null));
    }

    private List<Models.Next> next(TaskRow row) {
        Locale locale = LocaleContextHolder.getLocale();
        return Stream.concat(
                        models.following(row.processDefinition(), row.element(), locale).stream(),
                        models.ends(row.processDefinition(), row.element(), locale).stream())
                .toList();
    }

    private List<String> holders(TaskRow row) {
        if (row.assignee() != null) {
            return people.all(List.of(row.assignee())).values().stream()
                    .map(PersonView::displayName)
                    .toList();
        }
        return row.state() == TaskRow.State.OPEN
                ? assigneeNames.stream().flatMap(it -> it.names(row).stream()).toList()
                : List.of();
    }

    private Place place(TaskRow row) {
        var node = processes.node(row.process(), row.businessKey());
        List<String> active = List.of(row.element());
        List<String> finished = node.map(it -> it.finishedElements().stream()
                        .filter(element -> !element.equals(row.element()))
                        .toList())
                .orElse(List.of());
        return new Place(
                row.process(),
                models.version(row.processDefinition()),
                active,
                finished,
                node.map(models::flowsWalked).orElse(List.of()),
                models.stepsOf(row.processDefinition(), LocaleContextHolder.getLocale()).stream()
                        .filter(it -> it.kind().human())
                        .map(it -> new Line(
                                it.name(),
                                active.contains(it.id()) ? "ACTIVE" : finished.contains(it.id()) ? "DONE" : "OPEN"))
                        .toList());
    }

    private State state(TaskRow row) {
        if (row.state() != TaskRow.State.OPEN) {
            return row.state() == TaskRow.State.DONE ? State.DONE : State.CANCELLED;
        }
        if (unavailable.lacksForm(row)) {
            return State.UNAVAILABLE;
        }
        if (row.held()) {
            return State.HELD;
        }
        if (row.assignee() == null) {
            return State.FREE;
        }
        return row.assignee().equals(currentUser.person()) ? State.MINE : State.TAKEN;
    }
}
