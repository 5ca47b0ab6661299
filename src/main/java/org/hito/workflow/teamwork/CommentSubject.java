package org.hito.workflow.teamwork;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The record, such as a task or a project, that a thread of team comments is about.
 *
 * @param path its page, or null if the record is gone or the current user may not open it
 */
public record CommentSubject(
        String kind,
        UUID id,
        UUID initiative,
        String title,
        @Nullable String path) {

    /** The page of the conversation. */
    public String thread() {
        return thread(kind, id);
    }

    static String thread(String kind, UUID id) {
        return "/comments/" + kind + "/" + id;
    }
}
