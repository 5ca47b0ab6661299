package org.hito.council.item;

import java.util.List;
import java.util.UUID;
import org.hito.council.rule.Choice;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The input for submitting a matter to a body; see {@link Item}.
 *
 * @param project set for a project at a gate, else null
 * @param submission how often the same matter comes before the body, this time included
 * @param secret whether the ballots are secret; the caller has checked that the body's rule allows it
 * @param onlyInSession it may be decided only in a session
 */
public record Question(
        UUID body,
        ItemKind kind,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        @Nullable UUID project,
        int submission,
        String title,
        String text,
        List<ItemDocument> papers,
        List<String> parties,
        UUID submitter,
        @Nullable UUID supersedes,
        @Nullable Choice choice,
        boolean secret,
        boolean onlyInSession) {

    /** A question that is answered by yes or no. */
    public Question(
            UUID body,
            ItemKind kind,
            @Nullable UUID initiative,
            @Nullable Phase phase,
            @Nullable UUID project,
            int submission,
            String title,
            String text,
            List<ItemDocument> papers,
            List<String> parties,
            UUID submitter,
            @Nullable UUID supersedes) {
        this(
                body,
                kind,
                initiative,
                phase,
                project,
                submission,
                title,
                text,
                papers,
                parties,
                submitter,
                supersedes,
                null,
                false,
                false);
    }

    /** A question that concerns no project and supersedes no decision. */
    public Question(
            UUID body,
            ItemKind kind,
            @Nullable UUID initiative,
            @Nullable Phase phase,
            int submission,
            String title,
            String text,
            List<ItemDocument> papers,
            List<String> parties,
            UUID submitter) {
        this(body, kind, initiative, phase, null, submission, title, text, papers, parties, submitter, null);
    }

    /** Returns a copy that may be decided only in a session. */
    public Question atSessions() {
        return new Question(
                body,
                kind,
                initiative,
                phase,
                project,
                submission,
                title,
                text,
                papers,
                parties,
                submitter,
                supersedes,
                choice,
                secret,
                true);
    }
}
