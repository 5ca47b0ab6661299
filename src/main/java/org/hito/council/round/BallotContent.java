package org.hito.council.round;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.hito.council.rule.Choice;
import org.hito.council.rule.Vote;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * The content of a ballot. The reason may be null for a plain approval and in a secret ballot.
 *
 * @param chosen numbers of the options, if the matter is a choice
 * @param steps form ids of the steps that a vote to return names; any other vote names none
 */
public record BallotContent(
        Vote vote,
        @Nullable String grounds,
        List<Condition> conditions,
        List<Integer> chosen,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> steps) {

    public BallotContent {
        // Stored JSON omits an empty list.
        steps = steps == null || vote != Vote.RETURN
                ? List.of()
                : steps.stream().distinct().sorted().toList();
    }

    public BallotContent(Vote vote, @Nullable String grounds, List<Condition> conditions, List<Integer> chosen) {
        this(vote, grounds, conditions, chosen, List.of());
    }

    public BallotContent(Vote vote, @Nullable String grounds, List<Condition> conditions) {
        this(vote, grounds, conditions, List.of());
    }

    public BallotContent withSteps(@Nullable List<String> named) {
        return new BallotContent(vote, grounds, conditions, chosen, Objects.requireNonNullElse(named, List.of()));
    }

    /** A blank ballot counts for the quorum, as an abstention does. */
    public static BallotContent choosing(List<Integer> options) {
        return new BallotContent(
                options.isEmpty() ? Vote.ABSTAIN : Vote.APPROVE,
                null,
                List.of(),
                options.stream().distinct().sorted().toList());
    }

    /** Rejects a yes-or-no ballot on a choice, and a choice on a yes-or-no matter. */
    public void mustAnswer(@Nullable Choice choice) {
        if (choice == null && !chosen.isEmpty()) {
            throw new StateConflict("problem.not-a-choice");
        }
        if (choice != null
                && (!equals(choosing(chosen))
                        || chosen.size() > choice.places()
                        || !chosen.stream().allMatch(choice::has))) {
            throw new StateConflict("problem.asks-to-choose");
        }
    }
}
