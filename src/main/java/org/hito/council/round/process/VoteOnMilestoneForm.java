package org.hito.council.round.process;

import java.time.LocalDate;
import java.util.List;
import org.hito.council.round.BallotSteps;
import org.hito.council.round.CastBallot.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The ballot form for a yes-or-no matter. {@code BallotSteps} adds {@code steps} to the deployed form. */
public record VoteOnMilestoneForm(
        Vote vote, @Nullable String grounds, @Nullable List<Row> conditions, @Nullable JsonNode steps) {

    public record Row(String text, LocalDate due) {}

    public BallotContent said() {
        String reasons = grounds == null || grounds.isBlank() ? null : grounds.strip();
        List<Row> rows = conditions == null ? List.of() : conditions;
        return new BallotContent(
                        vote,
                        reasons,
                        rows.stream()
                                .map(row -> new Condition(row.text().strip(), row.due()))
                                .toList())
                .withSteps(BallotSteps.named(steps));
    }
}
