package org.hito.project.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.organisation.register.ActorKind;
import org.hito.project.money.ProjectFunding;
import org.hito.project.register.AuthorRole;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.Deliverable;
import org.hito.project.register.EarlierGates;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateRule;
import org.hito.project.register.Intervention;
import org.hito.project.register.Partner;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectPath;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.ProjectSummary.Money;
import org.hito.project.register.PromisedContribution;
import org.hito.project.register.SpendingStop;
import org.hito.workflow.task.answer.DoneStep;
import org.jspecify.annotations.Nullable;

/**
 * A project as pages and the REST API show it, with text in the user's language.
 *
 * @param initiative the initiative's id
 * @param path null on sheets of earlier releases
 * @param intervention null if the project began as a small one
 * @param director the display name of the initiative's director
 * @param directorUsername the director's username
 * @param objective the project's objective, once it is formulated
 * @param findings the findings of the screening
 * @param lessons present once the results are reported
 * @param unmet the unmet mandatory criteria at the current or last gate
 * @param score 0 to 100, or null before the first gate was reached and on the short path
 * @param frozen whether spending is blocked, even of released money
 * @param frozenBy HELD, KILLED, CLOSED or STOPPED (a condition of its approval lapsed); null if it is not frozen
 * @param stops the lapsed conditions of its approval that freeze its money
 * @param contributions the current pledges
 * @param applications present only if a contribution is applied for and awaits its decision
 * @param decider who now decides at its gates; null once it has ended, and on a sheet
 * @param may the commands that the user may run now, such as {@code decide-gate}; null on a sheet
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
        @Nullable ProjectPath path,
        ProjectStage stage,
        Gate gate,
        ProjectStatus status,
        Money budget,
        boolean macro,
        boolean frozen,
        @Nullable String frozenBy,
        List<SpendingStop> stops,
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
        @Nullable Intervention intervention,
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
        List<ProjectContribution> contributions,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<ProjectApplication> applications,

        List<Decision> decisions,
        @Nullable Decider decider,
        @Nullable List<String> may,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable EarlierGates earlierGates,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<DoneStep> steps) {

    /** Returns the names of the gate deciders. On a sheet, and once the project has ended, returns the director's name. */
    public List<String> deciders() {
        return decider == null ? List.of(director) : decider.people();
    }

    /** What the listed contributions pledge in pesos. */
    public BigDecimal pledgedTotal() {
        return total(ProjectContribution::standing);
    }

    /** What has been received of them, in pesos. */
    public BigDecimal receivedTotal() {
        return total(ProjectContribution::received);
    }

    /** Sheets of earlier releases lack some fields. */
    private BigDecimal total(Function<ProjectContribution, BigDecimal> amount) {
        return contributions.stream()
                .filter(it -> ProjectFunding.CURRENCY.equals(it.currency()))
                .map(amount)
                .filter(Objects::nonNull)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** @param members display names */
    public record Group(UUID id, String theme, List<String> members) {}

    /** @param points the part of the weight that the rating earns */
    public record Criterion(String criterion, String rating, int weight, int points) {}

    /**
     * A current contribution to the project, with the amounts received and spent.
     *
     * @param writtenOff null on older sheets
     */
    @Schema(name = "Given")
    public record ProjectContribution(
            UUID id,
            String contributor,
            @Nullable ActorKind kind,
            PromisedContribution.Form form,
            BigDecimal amount,
            String currency,
            String description,
            ContributionStatus status,
            BigDecimal received,
            BigDecimal spent,
            @Nullable BigDecimal writtenOff) {

        /** The amount less its write-offs. */
        public BigDecimal standing() {
            return writtenOff == null ? amount : amount.subtract(writtenOff);
        }

        static ProjectContribution of(Contribution it) {
            return new ProjectContribution(
                    it.id(),
                    it.contributor(),
                    it.contributorKind(),
                    it.cash() ? PromisedContribution.Form.CASH : PromisedContribution.Form.IN_KIND,
                    it.amount(),
                    it.currency(),
                    it.purpose(),
                    it.status(),
                    it.received(),
                    it.spent(),
                    it.writtenOff());
        }
    }

    /** A contribution that is only applied for, and so in no total. */
    public record ProjectApplication(
            UUID id,
            String contributor,
            BigDecimal amount,
            String currency,
            String description,
            LocalDate decisionDue) {

        static ProjectApplication of(Contribution it) {
            return new ProjectApplication(
                    it.id(),
                    it.contributor(),
                    it.amount(),
                    it.currency(),
                    it.purpose(),
                    Objects.requireNonNull(it.decisionDue()));
        }
    }

    public record Flag(String rule, String flag, @Nullable String answer) {}

    /**
     * @param people the display names of the people who may decide
     * @param ownWork whether one of them proposed or formulated the project
     * @param made their earlier work on the project
     */
    public record Decider(GateRule rule, List<String> people, boolean ownWork, List<AuthorRole> made) {}

    /**
     * @param by the decider's display name, or null if a council decided
     * @param rule the rule that made that person the decider; null in older decisions
     * @param ownWork whether that person had proposed or formulated the project; null if not
     * @param made that person's earlier work on the project; null on older sheets
     * @param rework whether a return only asks to correct the stage that has just ended; null on older sheets
     */
    public record Decision(
            Gate gate,
            GateOutcome decision,
            String grounds,
            @Nullable LocalDate until,
            @Nullable String by,
            @Nullable GateRule rule,
            @Nullable Boolean ownWork,
            @Nullable List<AuthorRole> made,
            @Nullable UUID item,
            BigDecimal released,
            Instant at,
            @Nullable Boolean rework) {

        /** The message key of the outcome. */
        public String label() {
            return decision.key(Boolean.TRUE.equals(rework));
        }
    }
}
