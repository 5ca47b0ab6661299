package org.hito.assessment.answer;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.assessment.auditevent.AssessmentAuditEvents;
import org.hito.assessment.questionnaire.Questionnaire;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.teamwork.AddTodo;
import org.hito.workflow.teamwork.Todo;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A team member creates a to-do for an item of an assessment questionnaire, unless the item already has an open one. */
@CommandRoute(
        name = "add-gap-todo",
        summary = "Turn an item of an assessment into a to-do",
        page = "/initiatives/{id}/assessments/{scheme}/items/{item}/todo",
        status = HttpStatus.CREATED,
        optionalBody = true,
        errors = CommandRoute.Errors.ALL,
        notice = "todo.added")
@LocksInitiative
public class AddGapTodo
        implements InputCommand<AddGapTodo.Subject, AddGapTodo.GapTodoInput, Todo>, SubjectLoader<AddGapTodo.Subject> {

    public static final int DAYS_TO_DO = 30;

    public record Subject(Initiative initiative, Questionnaire questionnaire, Questionnaire.Item item) {}

    /** By default, the to-do goes to the current user and is due in {@link #DAYS_TO_DO} days. */
    public record GapTodoInput(
            @Schema(format = "uuid") @Nullable String assignee,
            @Schema(format = "date") @Nullable String due) {}

    private final Assessor assessor;
    private final Gaps gaps;
    private final AddTodo addTodo;
    private final FormCommands forms;
    private final AnswerTexts texts;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;

    AddGapTodo(
            Assessor assessor,
            Gaps gaps,
            AddTodo addTodo,
            FormCommands forms,
            AnswerTexts texts,
            AuditLog auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar) {
        this.assessor = assessor;
        this.gaps = gaps;
        this.addTodo = addTodo;
        this.forms = forms;
        this.texts = texts;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
    }

    @Override
    public Subject find(Target target) {
        Assessor.Selection selection = assessor.select(target.text("id"), target.text("scheme"));
        return new Subject(
                selection.initiative(),
                selection.questionnaire(),
                selection.questionnaire().item(target.text("item")));
    }

    @Override
    public String page(Subject it) {
        return "/initiatives/%s/assessments/%s/items/%s"
                .formatted(it.initiative.id(), it.questionnaire.id(), it.item.id());
    }

    @Override
    public Permission permission(Subject it) {
        AssessmentItem.GapTodo existing =
                gaps.todosByItem(it.initiative.id(), it.questionnaire.id()).get(it.item.id());
        return addTodo.permission(it.initiative)
                .unless(
                        existing != null && !existing.done(),
                        () -> StateConflict.harmless("problem.assessment-todo-exists"));
    }

    @Override
    public Todo execute(Subject it, GapTodoInput input, InputCheck check) {
        LocalDate due = Objects.requireNonNullElse(
                check.optionalDay("due", input.due()), calendar.today().plusDays(DAYS_TO_DO));
        check.validate();
        ObjectNode form = JsonNodeFactory.instance
                .objectNode()
                .put("title", it.item.title().translated())
                .put(
                        "details",
                        texts.text(
                                "assessment.todo.details",
                                it.questionnaire.title().translated(),
                                it.item.description().translated()))
                .put(
                        "assignee",
                        Objects.requireNonNullElse(
                                input.assignee(), currentUser.person().toString()))
                .put("due", due.toString());
        Todo todo = forms.submit(AddTodo.class, it.initiative.id(), form);
        Gaps.Gap gap = new Gaps.Gap(UUID.randomUUID(), it.questionnaire.id(), it.item.id(), todo);
        gaps.add(gap);
        auditLog.record(GapRecords.TYPE.entry(AssessmentAuditEvents.GAP_ASSIGNED, gap));
        return todo;
    }

    @Override
    public String location(Todo todo) {
        return addTodo.location(todo);
    }
}
