package org.hito.council.round;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.rule.Vote;
import org.hito.form.FormOption;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.DoneStep;

/** What one type of matter does and shows. The module that submits it has the bean. Callers check access. */
public interface MatterHandler {

    MatterType type();

    /** Applies the decision in its transaction, before the process advances. */
    default void decided(RoundClosed event) {}

    default Set<Vote> votes() {
        return EnumSet.allOf(Vote.class);
    }

    /** The labels of the votes whose effect differs from the usual one. */
    default Map<Vote, String> voteLabels() {
        return Map.of();
    }

    /** Those who wrote the subject, and so may not vote on it. */
    default Set<UUID> authors(Item item) {
        return Set.of();
    }

    /** A few lines in the current language, with the amounts. Empty if the matter's stored text is enough. */
    default List<String> summary(Item item) {
        return List.of();
    }

    /** The form ids and titles of the steps behind it, which a vote to return it can name. */
    default List<FormOption> steps(Item item) {
        return List.of();
    }

    /** Those of the steps that the team could rework after a return. */
    default List<FormOption> repeatableSteps(Item item) {
        return List.of();
    }

    /** The submitted answers in the current language, for a matter whose brief compares those instead of its text. */
    default List<DoneStep> answers(Item item) {
        return List.of();
    }

    /** The questions whose answers have changed since the council received them, without their values. */
    default List<AnswerDifference> changedSince(Item item) {
        return List.of();
    }
}
