package org.hito.workflow.teamwork;

import java.util.Optional;
import java.util.UUID;

/**
 * Declares a kind of record that a team can comment on. Its page shows {@link TeamComments#latest} with the fragment
 * {@code workflow/conversation :: on-record}.
 */
public interface Commentable {

    /** The permanent path segment in {@code /comments/{kind}/{id}}. */
    String kind();

    /** The caller admits only the initiative's team and auditors. Apply any narrower read rule here. */
    Optional<CommentSubject> find(UUID id);
}
