package org.hito.council.item;

import java.util.List;
import java.util.UUID;
import org.hito.council.rule.Choice;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * What whoever submits something to a body passes; see {@link Item}.
 *
 * @param project set for a project at a gate, else null
 * @param submission how often the same matter comes before the body, this time included
 * @param secret nobody learns who votes what; whoever passes it has asked the rule of the body
 * @param onlyInSession the body decides it only when it meets; nothing else than a session takes it up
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
        List<Paper> papers,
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
            List<Paper> papers,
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

    /** A question about no project that takes the place of no earlier decision. */
    public Question(
            UUID body,
            ItemKind kind,
            @Nullable UUID initiative,
            @Nullable Phase phase,
            int submission,
            String title,
            String text,
            List<Paper> papers,
            List<String> parties,
            UUID submitter) {
        this(body, kind, initiative, phase, null, submission, title, text, papers, parties, submitter, null);
    }

    /** The same, never asked in writing. */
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
