package org.hito.workflow.teamwork;

import java.io.Serializable;
import java.util.List;
import org.hito.platform.problem.InvalidData;

/**
 * A comment that was rejected or has not been sent, which a page shows again as it was typed. It is never stored.
 *
 * @param files those that were accepted with an earlier attempt, and stay attached
 * @param unsentFile the name of a file that has to be chosen again, or empty
 */
public record CommentDraft(
        String text, List<String> mentions, List<Attachment> files, String unsentFile, List<InvalidData.Error> errors)
        implements Serializable {

    public record Attachment(String id, String name) implements Serializable {}

    /** Whether the form has something to show under its options. */
    public boolean hasOptions() {
        return !mentions.isEmpty() || !files.isEmpty() || !unsentFile.isEmpty() || !errors.isEmpty();
    }

    public boolean isEmpty() {
        return text.isBlank() && files.isEmpty() && unsentFile.isEmpty();
    }
}
