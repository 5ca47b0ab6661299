package org.hito.dashboard.departure;

import io.swagger.v3.oas.annotations.media.Schema;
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
 * The losses of an initiative if an institution left it today, limited to what the user may see.
 *
 * @param institution its name in the register
 * @param bodies the bodies in which it has an occupied seat
 * @param sums the total lost contributions, by currency
 * @param money the single lost contributions, except those for projects that the user may not see
 * @param matters the matters that could no longer be approved
 * @param votes the open votes in which it has not voted
 * @param projects the projects in which it takes part
 * @param actions the actions of the current year that it owns
 */
@Schema(name = "Drill")
public record DepartureImpact(
        String institution,
        List<BodyAfter> bodies,
        List<LostSum> sums,
        List<LostMoney> money,
        List<BlockedMatter> matters,
        List<VoteAtRisk> votes,
        List<LostPart> projects,
        List<LostCommitment> commitments,
        List<LostAction> actions) {

    /** The state of a seat after the departure. */
    public enum SeatAfter {
        STAYS,
        LEAVES,
        VACANT
    }

    /**
     * @param seats the remaining ones first
     * @param held the number of seats occupied today
     * @param left the number of seats that would still be occupied
     * @param quorum the votes needed after the departure; null for an advisory council, which does not vote
     * @param decides whether it could still approve a matter
     * @param breaks whether it can approve today but could not afterwards
     * @param losesChair whether the chair would leave
     * @param reasons why it could not approve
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
     * @param expected the amount pledged by all contributors and not yet received
     * @param lost the institution's share of that amount
     */
    public record LostSum(String currency, BigDecimal expected, BigDecimal lost) {}

    /**
     * @param project null for a contribution to the initiative itself
     * @param lost the amount pledged and not received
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

    /** The kind of matter that needs approval. */
    public enum Matter {
        MILESTONE,
        YEAR,
        GATE
    }

    /**
     * @param phase set for a milestone
     * @param project set for a gate
     * @param body the body that could not approve it; null if the individuals who decide would be gone
     */
    @Schema(name = "StoppedMatter")
    public record BlockedMatter(
            Matter matter,
            @Nullable Phase phase,
            @Nullable UUID project,
            @Nullable String projectName,
            @Nullable Gate gate,
            @Nullable String body) {}

    /**
     * @param silent the number of seats that would no longer vote
     * @param quorum the votes needed
     * @param possible the votes that could still be reached, including those already cast
     * @param lapses whether the vote would lapse even if everybody else voted
     */
    public record VoteAtRisk(
            UUID round, String title, Instant deadline, int silent, int quorum, int possible, boolean lapses) {}

    /** @param part the institution's role in the project */
    public record LostPart(UUID project, String name, String part) {}

    public record LostCommitment(
            CommitmentKind kind,
            String description,
            @Nullable LocalDate until) {}

    /** An action of the current year that would lose its owner. */
    public record LostAction(UUID id, String name) {}

    /** Whether nothing depends on the institution. */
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
