package org.hito.workflow.teamwork;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares to-dos and comments. */
@Component
class TeamworkRecords implements RecordDeclaration {

    static final String ADDED = "task.todo-added";
    static final String EDITED = "task.todo-edited";
    static final String COMPLETED = "task.todo-completed";
    static final String REOPENED = "task.todo-reopened";
    static final String COMMENTED = "task.comment-added";

    static final RecordType<Todo> TODOS = RecordType.simple("todo", "inbox_todo", Todo::initiative)
            .readableBy(ReadRule.TEAM)
            .page("/todos/{id}")
            .listedOn("/initiatives/{id}/todos")
            .titledBy("title")
            .events(ADDED, EDITED, COMPLETED, REOPENED)
            .identifiedBy("todo", Todo::id)
            .audited("todoTitle", "title", Todo::title)
            .audited("todoDetails", "details", Todo::details)
            .audited("owner", "assignee", Todo::assignee)
            .audited("due", "due", Todo::due)
            .audited("todoDone", "done", Todo::done)
            .audited("todoCreator", "created_by", Todo::createdBy);

    static final RecordType<TeamComment> COMMENTS = RecordType.simple("team-comment", "inbox_comment", TeamComment::initiative)
            .readableBy(ReadRule.TEAM)
            .listedOn("/initiatives/{id}/comments")
            .events(COMMENTED)
            .identifiedBy("teamComment", TeamComment::id)
            .audited("commentedKind", "subject_kind", TeamComment::subjectKind)
            .audited("commentedId", "subject", TeamComment::subject)
            .audited("commentedTitle", "subject_title", TeamComment::subjectTitle)
            .audited("text", "text", TeamComment::text)
            .recordedBy("author");

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TODOS, COMMENTS);
    }
}
