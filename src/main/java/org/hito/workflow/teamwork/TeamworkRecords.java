package org.hito.workflow.teamwork;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record types of a team's to-dos and comments. */
@Component
class TeamworkRecords implements RecordDeclaration {

    static final RecordType<Todo> TODOS = RecordType.simple("todo", "inbox_todo", Todo::initiative)
            .readableBy(ReadRule.TEAM)
            .page("/todos/{id}")
            .listedOn("/initiatives/{id}/todos")
            .titledBy("title")
            .liveTable("todos")
            .searchable(Searchable.of("todo", "inbox_todo it", "it.title", "/todos/{it.id}")
                    .matching("it.title || ' ' || it.details")
                    .dated("it.due"))
            .events(
                    WorkflowAuditEvents.TASK_TODO_ADDED,
                    WorkflowAuditEvents.TASK_TODO_EDITED,
                    WorkflowAuditEvents.TASK_TODO_COMPLETED,
                    WorkflowAuditEvents.TASK_TODO_REOPENED)
            .amendable("todo", WorkflowAuditEvents.TASK_TODO_CORRECTED, WorkflowAuditEvents.TASK_TODO_ANNULLED)
            .identifiedBy("todo", Todo::id)
            .audited("todoTitle", "title", Todo::title)
            .audited("todoDetails", "details", Todo::details)
            .audited("owner", "assignee", Todo::assignee)
            .audited("due", "due", Todo::due)
            .audited("todoDone", "done", Todo::done)
            .audited("todoCreator", "created_by", Todo::createdBy)
            .auditedOrganisation("organisation", "organisation", Todo::organisation)
            .audited("recurrence", "repeats", Todo::repeats)
            .audited("todoRepeatDay", "repeat_day", Todo::repeatDay)
            .audited("form", "step", Todo::step);

    static final RecordType<TeamComment> COMMENTS = RecordType.simple(
                    "team-comment", "inbox_comment", TeamComment::initiative)
            .readableBy(ReadRule.TEAM)
            .listedOn("/initiatives/{id}/comments")
            .searchable(Searchable.of(
                            "team-comment", "inbox_comment it", "it.text", "/comments/{it.subject_kind}/{it.subject}")
                    .noting("it.subject_title"))
            .events(WorkflowAuditEvents.TASK_COMMENT_ADDED)
            .amendable("comment", WorkflowAuditEvents.TASK_COMMENT_CORRECTED, WorkflowAuditEvents.TASK_COMMENT_ANNULLED)
            .refersTo("subject", "true")
            .identifiedBy("teamComment", TeamComment::id)
            .audited("commentedKind", "subject_kind", TeamComment::subjectKind)
            .audited("commentedId", "subject", TeamComment::subject)
            .audited("commentedTitle", "subject_title", TeamComment::subjectTitle)
            .audited("text", "text", TeamComment::text)
            .auditedFiles("documents", "files", TeamComment::files)
            .recordedBy("author");

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TODOS, COMMENTS);
    }
}
