package org.hito.council.round;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * The reason that a council member gave with a ballot other than a plain approval. It is passed to the initiative's
 * team, which has to respond.
 *
 * @param institution of the seat; in a secret vote, an anonymous label
 * @param vote null in a secret vote
 * @param steps form ids of the milestone's steps that it names
 */
public record Remark(String institution, @Nullable Vote vote, String grounds, List<String> steps) {

    /** How a remark's vote relates to the outcome. Nobody knows that of a secret ballot. */
    @Schema(name = "RemarkSide")
    public enum Side {
        PREVAILING,
        DISSENT,
        ABSTENTION,
        SECRET;

        public String key() {
            return "council.remark." + name();
        }
    }

    /** Votes to return and to reject are on one side, and both kinds of approval are on the other. */
    public Side side(Outcome outcome) {
        if (vote == null || vote == Vote.ABSTAIN) {
            return vote == null ? Side.SECRET : Side.ABSTENTION;
        }
        boolean approves = vote == Vote.APPROVE || vote == Vote.APPROVE_WITH_CONDITIONS;
        return approves == outcome.approves() ? Side.PREVAILING : Side.DISSENT;
    }

    /**
     * The remarks of the side that won, and then the others, with a label after their institution.
     *
     * @param texts gives the text of a message key
     */
    public static List<Remark> bySide(List<Remark> remarks, Outcome outcome, UnaryOperator<String> texts) {
        return remarks.stream()
                .sorted(Comparator.comparing(it -> it.side(outcome)))
                .map(it -> it.vote == null || it.side(outcome) == Side.PREVAILING
                        ? it
                        : new Remark(
                                it.institution + " · "
                                        + texts.apply(it.side(outcome).key()),
                                it.vote,
                                it.grounds,
                                it.steps))
                .toList();
    }
}
