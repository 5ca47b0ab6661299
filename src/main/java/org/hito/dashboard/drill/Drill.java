package org.hito.dashboard.drill;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.body.BodyKind;
import org.hito.finance.contribution.InKind;
import org.hito.initiative.Phase;
import org.hito.organisation.register.CommitmentKind;
import org.hito.project.register.Gate;
import org.jspecify.annotations.Nullable;

/**
 * What an initiative loses if an institution leaves it today, as far as the reader sees it.
 *
 * @param institution as the register names it
 * @param bodies in which it has a seat that somebody holds
 * @param sums of all that would not come, by currency
 * @param money the same one by one, without what is for projects that the reader does not see
 * @param matters that nobody could approve any more
 * @param votes that are open and in which it has not voted
 * @param projects in which it takes part
 * @param actions of the running year that it answers for
 */
public record Drill(
        String institution,
        List<BodyAfter> bodies,
        List<LostSum> sums,
        List<LostMoney> money,
        List<StoppedMatter> matters,
        List<VoteAtRisk> votes,
        List<LostPart> projects,
        List<LostCommitment> commitments,
        List<LostAction> actions) {

    /** What becomes of a seat. */
    public enum SeatAfter {
        STAYS,
        LEAVES,
        VACANT
    }

    /**
     * @param seats first those that stay
     * @param held seats held today
     * @param left seats that would still be held
     * @param quorum how many votes it would take then; null for advisers, who do not vote
     * @param decides it could still approve something
     * @param breaks it can today, and could not then
     * @param losesChair whoever presides would leave
     * @param reasons why it could not
     */
    public record BodyAfter(
            UUID id,
            String name,
            BodyKind kind,
            List<SeatAfter> seats,
            int held,
            int left,
            @Nullable Integer quorum,
            boolean decides,
            boolean breaks,
            boolean losesChair,
            List<String> reasons) {}

    /**
     * @param expected promised by everybody and not received yet
     * @param lost the part of it that the institution promised
     */
    public record LostSum(String currency, BigDecimal expected, BigDecimal lost) {}

    /**
     * @param project null for what is for the initiative itself
     * @param lost promised and not received
     */
    public record LostMoney(
            UUID contribution,
            @Nullable UUID project,
            @Nullable String projectName,
            String purpose,
            @Nullable InKind inKind,
            String currency,
            BigDecimal promised,
            BigDecimal received,
            BigDecimal lost,
            @Nullable LocalDate due) {}

    /** What is to be approved. */
    public enum Matter {
        MILESTONE,
        YEAR,
        GATE
    }

    /**
     * @param phase of a milestone
     * @param project before a gate
     * @param body that could not approve it; null where the people who decide would be gone
     */
    public record StoppedMatter(
            Matter matter,
            @Nullable Phase phase,
            @Nullable UUID project,
            @Nullable String projectName,
            @Nullable Gate gate,
            @Nullable String body) {}

    /**
     * @param silent seats that would not vote any more
     * @param quorum votes that it takes
     * @param possible votes that could still be cast, those that are counted
     * @param lapses even if everybody else votes
     */
    public record VoteAtRisk(
            UUID round, String title, Instant deadline, int silent, int quorum, int possible, boolean lapses) {}

    /** @param part what it does in the project */
    public record LostPart(UUID project, String name, String part) {}

    public record LostCommitment(CommitmentKind kind, String description, @Nullable LocalDate until) {}

    /** An action of the running year that nobody would answer for. */
    public record LostAction(UUID id, String name) {}

    /** Nothing rests on it. */
    public boolean harmless() {
        return bodies.isEmpty()
                && sums.isEmpty()
                && matters.isEmpty()
                && votes.isEmpty()
                && projects.isEmpty()
                && commitments.isEmpty()
                && actions.isEmpty();
    }
}
