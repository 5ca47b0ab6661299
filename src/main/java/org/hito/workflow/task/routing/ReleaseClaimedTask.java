package org.hito.workflow.task.routing;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskHolders;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskQueries;
import org.hito.workflow.task.TaskRecords;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Lets a director give a task that an absent colleague has claimed back to its other holders. */
@CommandRoute(
        name = "release-task",
        summary = "Release a task that a colleague has claimed, with reasons; for the director",
        page = "/tasks/{id}/release",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "task.release.done")
public class ReleaseClaimedTask
        implements InputCommand<ReleaseClaimedTask.Claim, ReasonRequest, None>,
                SubjectLoader<ReleaseClaimedTask.Claim> {

    /** A task of an initiative, whoever holds it. */
    public record Claim(TaskRow task, Initiative initiative) {}

    private static final String NO_OTHER_HOLDER = "problem.task-no-other-holder";

    private final TaskTable table;
    private final TaskRouter router;
    private final TaskProjection projection;
    private final TaskNames names;
    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final TaskQueries queries;
    private final TaskHolders taskHolders;

    ReleaseClaimedTask(
            TaskTable table,
            TaskRouter router,
            TaskProjection projection,
            TaskNames names,
            Initiatives initiatives,
            InAppNotifications inAppNotifications,
            AuditLog auditLog,
            CurrentUser currentUser,
            TaskQueries queries,
            TaskHolders taskHolders) {
        this.table = table;
        this.router = router;
        this.projection = projection;
        this.names = names;
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.queries = queries;
        this.taskHolders = taskHolders;
    }

    /** What a list of open steps shows the director. */
    public enum Offer {
        NOTHING,
        BUTTON,
        HOW_TO_ADD_A_HOLDER
    }

    public Offer offer(@Nullable TaskRow task) {
        if (task == null
                || task.assignee() == null
                || task.initiative() == null
                || task.assignee().equals(currentUser.person())) {
            return Offer.NOTHING;
        }
        Claim claim = new Claim(task, initiatives.get(task.initiative()));
        if (!permission(claim).isGranted()) {
            return Offer.NOTHING;
        }
        return precondition(claim)
                .denial()
                .map(it -> it.messageKey().equals(NO_OTHER_HOLDER) ? Offer.HOW_TO_ADD_A_HOLDER : Offer.NOTHING)
                .orElse(Offer.BUTTON);
    }

    @Override
    public Claim find(Target target) {
        return queries.withIds(List.of(target.text("id"))).stream()
                .flatMap(task -> Stream.ofNullable(task.initiative()).map(it -> new Claim(task, initiatives.get(it))))
                .filter(it -> permission(it).isGranted())
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.task-not-found"));
    }

    @Override
    public Claim lock(Target target) {
        table.lockOpen(find(target).task().id());
        return find(target);
    }

    @Override
    public String page(Claim claim) {
        UUID project = claim.task().project();
        return project == null ? "/initiatives/" + claim.initiative().id() : "/projects/" + project;
    }

    @Override
    public Permission permission(Claim claim) {
        return Permission.granted()
                .unless(
                        !claim.initiative().directing().equals(currentUser.person()),
                        () -> new NotFound("problem.task-not-found"));
    }

    @Override
    public Permission precondition(Claim claim) {
        TaskRow task = claim.task();
        List<String> audience = audience(task);
        return Permission.granted()
                .unless(task.state() != TaskRow.State.OPEN, () -> StateConflict.harmless("problem.task-done"))
                .unless(
                        task.seat() != null || Audience.inPerson(audience),
                        () -> new StateConflict("problem.task-personal"))
                .unless(task.assignee() == null, () -> StateConflict.harmless("problem.task-not-claimed"))
                .unless(otherHolders(task, audience).isEmpty(), () -> new StateConflict(NO_OTHER_HOLDER));
    }

    @Override
    public None execute(Claim claim, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        TaskRow task = claim.task();
        UUID absent = Objects.requireNonNull(task.assignee());
        taskHolders.release(task.id(), absent);
        auditLog.record(TaskRecords.entry(task, WorkflowAuditEvents.TASK_RELEASED)
                .with("person", absent.toString())
                .with("grounds", grounds));
        projection.announce(task, otherHolders(task, audience(task)));
        inAppNotifications.put(
                List.of(Audience.key(Audience.NAMED, absent)),
                WorkflowAuditEvents.TASK_RELEASED,
                Map.of("title", names.of(task), "path", "/tasks/" + task.id()),
                task.initiative());
        return None.NONE;
    }

    private List<String> audience(TaskRow task) {
        return taskHolders.audiences(List.of(task.id())).getOrDefault(task.id(), List.of());
    }

    private List<String> otherHolders(TaskRow task, List<String> audience) {
        return router.holders(audience).stream()
                .filter(it -> !it.equals(task.assignee()))
                .map(it -> Audience.key(Audience.NAMED, it))
                .toList();
    }
}
