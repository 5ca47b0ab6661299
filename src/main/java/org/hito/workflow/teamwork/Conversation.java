package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.document.DocumentView;
import org.hito.platform.sql.PageOf;
import org.springframework.util.unit.DataSize;

/**
 * The view model of a thread of team comments and its comment form, for the template fragment
 * {@code workflow/conversation}.
 *
 * @param thread the path that lists all comments and receives new ones
 * @param colleagues the people whom the current user can mention
 * @param editable the ids of the comments that the current user can edit
 * @param annullable the ids of those that the current user can annul
 */
public record Conversation(
        String thread,
        PageOf<TeamComment> comments,
        List<DocumentView> files,
        boolean mayComment,
        List<Colleague> colleagues,
        DataSize maxFileSize,
        Set<UUID> editable,
        Set<UUID> annullable) {

    public List<DocumentView> filesOf(TeamComment comment) {
        return files.stream()
                .filter(it -> comment.files().contains(it.id().toString()))
                .toList();
    }

    public int maxLength() {
        return AddComment.MAX_LENGTH;
    }
}
