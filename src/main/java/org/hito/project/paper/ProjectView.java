package org.hito.project.paper;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.organisation.register.ActorKind;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.Deliverable;
import org.hito.project.register.EarlierGates;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateRule;
import org.hito.project.register.Intervention;
import org.hito.project.register.Making;
import org.hito.project.register.Partner;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.ProjectSummary.Money;
import org.hito.project.register.PromisedContribution;
import org.hito.project.register.Stop;
import org.hito.workflow.task.DoneStep;
import org.jspecify.annotations.Nullable;

/**
 * A project as its readers see it, in words of their language.
 *
 * @param initiative its id
 * @param director display name of the director of its initiative
 * @param directorUsername the same as it signs in
 * @param objective what it is to reach, once it is formulated
 * @param findings of the screening
 * @param lessons once its results are reported
 * @param unmet what must be there and is not, at the gate where it stands or stood last
 * @param score 0 to 100, or null before the first gate was reached
 * @param frozen no money leaves, although it was released
 * @param frozenBy HELD, KILLED, CLOSED or STOPPED (a condition of its approval lapsed); null while money moves
 * @param stops conditions of its approval that lapsed and stop its money
 * @param contributions those that stand now
 * @param decider who decides at its gates now; null once it has ended, and on a sheet
 * @param may what the reader may do now: {@code decide-gate}; null on a sheet
 * @param again whether a gate has sent it back to this stage
 * @param earlierGates present only if it passed gates before it was imported
 * @param steps present only if the chamber has added steps to the project
 */
public record ProjectView(
        UUID id,
        String reference,
        String name,
        UUID initiative,
        String initiativeName,
        ProjectKind kind,
        ProjectStage stage,
        Gate gate,
        ProjectStatus status,
        Money budget,
        boolean macro,
        boolean frozen,
        @Nullable String frozenBy,
        List<Stop> stops,
        boolean again,
        @Nullable LocalDate heldUntil,
        String director,
        String directorUsername,
        String proposedBy,
        Instant proposedAt,
        @Nullable Instant endedAt,
        @Nullable Group group,
        String summary,
        String targetPublic,
        Intervention intervention,
        String bottleneck,
        @Nullable String objective,
        @Nullable String findings,
        @Nullable String lessons,
        List<String> unmet,
        @Nullable Integer score,
        List<Criterion> criteria,
        List<Flag> flags,
        List<BudgetPart> parts,
        List<ExpectedResult> results,
        List<Deliverable> deliverables,
        List<Partner> partners,
        List<Given> contributions,
        List<Decision> decisions,
        @Nullable Decider decider,
        @Nullable List<String> may,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable EarlierGates earlierGates,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<DoneStep> steps) {

    /** Names of those who decide at its gates; on a sheet and once it has ended, of the director. */
    public List<String> deciders() {
        return decider == null ? List.of(director) : decider.people();
    }

    /** @param members display names */
    public record Group(UUID id, String theme, List<String> members) {}

    /** @param points of the weight that the rating is worth */
    public record Criterion(String criterion, String rating, int weight, int points) {}

    /** What is promised to it now, and how far it came. */
    public record Given(
            UUID id,
            String contributor,
            @Nullable ActorKind kind,
            PromisedContribution.Form form,
            BigDecimal amount,
            String currency,
            String description,
            ContributionStatus status,
            BigDecimal received,
            BigDecimal spent) {

        static Given of(Contribution it) {
            return new Given(
                    it.id(),
                    it.contributor(),
                    it.contributorKind(),
                    it.cash() ? PromisedContribution.Form.CASH : PromisedContribution.Form.IN_KIND,
                    it.amount(),
                    it.currency(),
                    it.purpose(),
                    it.status(),
                    it.received(),
                    it.spent());
        }
    }

    public record Flag(String rule, String flag, @Nullable String answer) {}

    /**
     * @param people display names, any of whom may decide
     * @param ownWork whether one of them proposed or formulated it
     * @param made what they did for it before
     */
    public record Decider(GateRule rule, List<String> people, boolean ownWork, List<Making> made) {}

    /**
     * @param by display name of whoever decided, or null where a council did
     * @param rule by which that person decided; null in older decisions
     * @param ownWork whether that person had proposed or formulated the project; null where it was not
     * @param made what that person had done for it before; null on older sheets
     */
    public record Decision(
            Gate gate,
            GateOutcome decision,
            String grounds,
            @Nullable LocalDate until,
            @Nullable String by,
            @Nullable GateRule rule,
            @Nullable Boolean ownWork,
            @Nullable List<Making> made,
            @Nullable UUID item,
            BigDecimal released,
            Instant at) {}
}
