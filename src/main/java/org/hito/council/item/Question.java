package org.hito.council.item;

import java.util.List;
import java.util.UUID;
import org.hito.council.rule.Choice;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The input for submitting a matter to a body; see {@link Item}.
 *
 * @param subject null for the first matter of a type that has no record
 * @param submission how often the same matter comes before the body, this time included
 * @param secret whether the ballots are secret; the caller has checked that the body's rule allows it
 * @param onlyInSession it may be decided only in a session
 */
public record Question(
        UUID body,
        MatterType type,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        @Nullable UUID subject,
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

    /** A yes-or-no question that concerns no phase and supersedes no decision. */
    public Question(
            UUID body,
            MatterType type,
            @Nullable UUID initiative,
            @Nullable UUID subject,
            int submission,
            String title,
            String text,
            List<ItemDocument> papers,
            List<String> parties,
            UUID submitter) {
        this(
                body,
                type,
                initiative,
                null,
                subject,
                submission,
                title,
                text,
                papers,
                parties,
                submitter,
                null,
                null,
                false,
                false);
    }

    /** Returns a copy that may be decided only in a session. */
    public Question atSessions() {
        return new Question(
                body,
                type,
                initiative,
                phase,
                subject,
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

    /** Asks a decided matter again, about the same subject. */
    public static Question again(Item item, @Nullable UUID supersedes, @Nullable Choice choice, boolean secret) {
        return new Question(
                item.body(),
                item.type(),
                item.initiative(),
                item.phase(),
                item.subject(),
                item.submission() + 1,
                item.title(),
                item.text(),
                item.papers(),
                item.parties(),
                item.submitter(),
                supersedes,
                choice,
                secret,
                false);
    }
}
