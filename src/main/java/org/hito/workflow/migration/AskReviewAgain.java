package org.hito.workflow.migration;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.http.HttpStatus;

/**
 * Lets the team ask again for an outdated review of a phase, project or year. It opens as a catch-up task, so the next decision waits
 * for it, and those who decide read its answer.
 */
@CommandRoute(
        name = "ask-review-again",
        summary = "Ask again for an outdated review of a phase, project or year; for the team",
        page = "/tasks/{id}/ask-again",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "reviews.asked-again")
@LocksInitiative("SELECT initiative FROM inbox_task WHERE id = CAST(:id AS text)")
public class AskReviewAgain
        implements ButtonCommand<AskReviewAgain.Review, None>, SubjectLoader<AskReviewAgain.Review> {

    /** @param entry the answers with which the review's task was completed */
    public record Review(FormEntry entry, Initiative initiative) {}

    private final FormEntries entries;
    private final Reviews reviews;
    private final Initiatives initiatives;
    private final TeamAccess team;
    private final Processes processes;
    private final InstanceState state;
    private final CatchUpTasks catchUp;
    private final TaskOperations tasks;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;

    AskReviewAgain(
            FormEntries entries,
            Reviews reviews,
            Initiatives initiatives,
            TeamAccess team,
            Processes processes,
            InstanceState state,
            CatchUpTasks catchUp,
            TaskOperations tasks,
            AuditLog auditLog,
            CurrentUser currentUser) {
        this.entries = entries;
        this.reviews = reviews;
        this.initiatives = initiatives;
        this.team = team;
        this.processes = processes;
        this.state = state;
        this.catchUp = catchUp;
        this.tasks = tasks;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
    }

    /** Whether the current user can see the review's task, so that a page may ask about its button. */
    public boolean concerns(String task) {
        return visible(task).isPresent();
    }

    @Override
    public Review find(Target target) {
        return visible(target.text("id")).orElseThrow(() -> new NotFound("problem.task-not-found"));
    }

    private Optional<Review> visible(String task) {
        return entries.ofTask(task)
                .filter(it -> reviews.isReview(it) && !TaskAssignment.isOwn(it.partOf()))
                .filter(it -> team.readsConfidential(Objects.requireNonNull(it.initiative())))
                .map(it -> new Review(it, initiatives.get(Objects.requireNonNull(it.initiative()))));
    }

    @Override
    public String page(Review review) {
        return "/initiatives/" + review.initiative().id();
    }

    @Override
    public Permission permission(Review review) {
        return team.memberPermission(review.initiative());
    }

    @Override
    public Permission precondition(Review review) {
        FormEntry entry = review.entry();
        List<FormEntry> all = entries.about(entry.businessKey());
        Optional<ProcessNode> instance = running(entry);
        return review.initiative()
                .status()
                .workPermission()
                .unless(!reviews.canBeRenewed(entry, all), () -> new StateConflict("problem.review-current"))
                .unless(
                        tasks.openIn(review.initiative().id()).stream()
                                .anyMatch(it -> it.businessKey().equals(entry.businessKey())
                                        && it.form().equals(entry.form())),
                        () -> StateConflict.harmless("problem.review-open"))
                .unless(
                        instance.isEmpty() || awaitsVote(instance.get()),
                        () -> new StateConflict("problem.review-submitted"))
                .unless(
                        instance.flatMap(it -> step(it, entry)).isEmpty(),
                        () -> new StateConflict("problem.review-not-repeatable"))
                .unless(
                        reviews.isRejection(entry)
                                && instance.filter(it -> returnsTo(it, review)).isPresent(),
                        () -> StateConflict.harmless("problem.review-returns"));
    }

    @Override
    public None execute(Review review) {
        FormEntry entry = review.entry();
        ProcessNode instance = running(entry).orElseThrow();
        UserTask step = step(instance, entry).orElseThrow();
        UUID initiative = review.initiative().id();
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), WorkflowAuditEvents.TASK_ASKED_AGAIN)
                .with("task", entry.task())
                .with("process", instance.definition())
                .with("element", step.getId()));
        currentUser.asProcess(() -> {
            catchUp.repeat(instance.id(), instance.definitionId(), step);
            return true;
        });
        return None.NONE;
    }

    /** Work that a review has sent back comes to it again, so a catch-up task would open the review twice. */
    private boolean returnsTo(ProcessNode instance, Review review) {
        FlowGraph graph = state.graph(instance.definitionId());
        List<String> open = tasks.openIn(review.initiative().id()).stream()
                .filter(it -> it.processInstance().equals(instance.id()))
                .map(TaskRow::element)
                .toList();
        return step(instance, review.entry())
                .filter(step -> graph.nodes(open).stream().anyMatch(it -> graph.leadsTo(it, step)))
                .isPresent();
    }

    private Optional<ProcessNode> running(FormEntry entry) {
        return processes.node(entry.partOf(), entry.businessKey()).filter(AskReviewAgain::isActive);
    }

    private static boolean isActive(ProcessNode instance) {
        return instance.state().equals("ACTIVE");
    }

    private static boolean awaitsVote(ProcessNode instance) {
        return instance.children().stream()
                .filter(AskReviewAgain::isActive)
                .anyMatch(it -> it.definition().equals("council-approval") || awaitsVote(it));
    }

    private Optional<UserTask> step(ProcessNode instance, FormEntry entry) {
        return Stream.of(instance)
                .flatMap(it -> state.graph(it.definitionId()).tasksWith(entry.form()).stream())
                .filter(CatchUpPlan::supports)
                .findFirst();
    }
}
