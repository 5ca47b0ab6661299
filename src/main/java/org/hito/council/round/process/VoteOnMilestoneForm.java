package org.hito.council.round.process;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The ballot form for a yes-or-no matter. {@code steps} and {@code adopt} are added to the deployed form. */
public record VoteOnMilestoneForm(
        Vote vote,
        @Nullable String grounds,
        @Nullable List<Row> conditions,
        @Nullable JsonNode steps,
        @Nullable JsonNode adopt) {

    public record Row(String text, LocalDate due) {}

    /** @param adopted the conditions that {@code adopt} names */
    public BallotContent said(List<Condition> adopted) {
        String reasons = grounds == null || grounds.isBlank() ? null : grounds.strip();
        List<Row> rows = conditions == null ? List.of() : conditions;
        return new BallotContent(
                        vote,
                        reasons,
                        Stream.concat(
                                        rows.stream()
                                                .map(row ->
                                                        new Condition(row.text().strip(), row.due())),
                                        adopted.stream())
                                .toList())
                .withSteps(BallotSteps.named(steps));
    }
}
