package org.hito.council.round;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.DoneStep;

/** What the council needs to know about a request that it votes on. Implemented by the module that owns requests. */
public interface RequestOfItem {

    /** Those who started or corrected it. Empty for any other matter. */
    Set<UUID> authors(Item item);

    /** Whoever wrote a request has no hand in how the council votes on it. */
    default Permission conductOfVote(Item item, UUID person) {
        return Permission.granted()
                .unless(authors(item).contains(person), () -> new NotAllowed("problem.own-request-votes"));
    }

    /** The questions whose answers have changed since the council received them, without their values. Empty for any other matter. */
    List<AnswerDifference> changedSince(Item item);

    /** The matters with which the same request was submitted before, oldest first. */
    List<UUID> earlierItems(Item item);

    /** The request's steps as they were submitted with this matter, in the current language. */
    List<DoneStep> submittedSteps(Item item);
}
