package org.hito.workflow.teamwork;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * A comment by a team member.
 *
 * @param subjectTitle the name of the subject when the comment was written
 * @param files ids of the attached documents
 */
public record TeamComment(
        UUID id,
        UUID initiative,
        String subjectKind,
        UUID subject,
        String subjectTitle,
        String text,
        List<String> mentionedNames,
        List<String> files,
        UUID author,
        String authorName,
        Instant at) {

    public String thread() {
        return CommentSubject.thread(subjectKind, subject);
    }
}
