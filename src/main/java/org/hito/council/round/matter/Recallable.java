package org.hito.council.round.matter;

import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.MatterHandler;

/** The handler of a type of matter that its submitter can take back before voting begins, unless it reopens a decision. */
public interface Recallable extends MatterHandler {

    /** Reopens the team's work. It is called after the round was withdrawn, and before the process moves. */
    void recalled(Item item, String grounds);

    /** The form of the task that is opened again. Without one, the process follows the path of a return. */
    default Optional<String> reopenedForm() {
        return Optional.empty();
    }

    /** The person who may recall it. */
    default UUID recaller(Item item) {
        return item.submitter();
    }

    /** Whether the ballots of a vote that lapsed no longer prevent a recall. */
    default boolean isRecallableAfterLapse() {
        return false;
    }
}
