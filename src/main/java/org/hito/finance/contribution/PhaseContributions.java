package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.contribution.FormContributions.Effect;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;

/**
 * Creates contribution records from the funding that is entered in forms while an initiative is being set up. A cash
 * row of phase III replaces at most one pledge of phase I; see {@link PledgeReplacements}.
 */
@Component
public class PhaseContributions {

    static final String OF_PHASE_ONE = "record-commitments";
    static final String OF_PHASE_THREE = "secure-resources";
    static final String PESOS = "COP";

    private final ParticipantRegister register;
    private final PledgeReplacements replacements;
    private final ResourcePlans plans;
    private final CommunityCalendar calendar;

    PhaseContributions(
            ParticipantRegister register,
            PledgeReplacements replacements,
            ResourcePlans plans,
            CommunityCalendar calendar) {
        this.register = register;
        this.replacements = replacements;
        this.plans = plans;
        this.calendar = calendar;
    }

    /**
     * A resource as entered in phase III. {@link PledgeTerms} describes the components.
     *
     * @param inKind null for cash
     * @param rowId that of its row in the form, which a carried row shares with its pledge; empty if it has none
     * @param decisionDue of an application. A chamber's form may lack it, and then the last day is used
     */
    public record SecuredResource(
            String contributor,
            ContributionSource source,
            @Nullable InKind inKind,
            BigDecimal amount,
            String currency,
            ContributionStatus status,
            @Nullable LocalDate from,
            LocalDate until,
            String purpose,
            String rowId,
            @Nullable LocalDate decisionDue) {

        public SecuredResource(
                String contributor,
                ContributionSource source,
                @Nullable InKind inKind,
                BigDecimal amount,
                String currency,
                ContributionStatus status,
                @Nullable LocalDate from,
                LocalDate until,
                String purpose) {
            this(contributor, source, inKind, amount, currency, status, from, until, purpose, "", null);
        }

        /** Money that may be used from a past day on was pledged, and if so received, by that day. */
        PledgeTerms by(UUID organisation, LocalDate today) {
            return new PledgeTerms(
                            organisation,
                            source,
                            inKind,
                            inKind == null ? null : new InKindMeasure(null, null, Valuation.MARKET_PRICE),
                            amount,
                            currency,
                            status,
                            from == null ? until : from,
                            from,
                            until,
                            purpose,
                            List.of(),
                            from != null && from.isBefore(today) ? from : null,
                            null)
                    .appliedFor(
                            status == ContributionStatus.APPLIED
                                    ? Objects.requireNonNullElse(decisionDue, until)
                                    : null);
        }
    }

    /**
     * Records the commitments of phase I, replacing the earlier ones.
     *
     * @param pledgedOn when they were made, for an initiative that is imported; null for today
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recordCommitments(
            UUID initiative, Collection<Commitment> commitments, @Nullable LocalDate pledgedOn, Effect effect) {
        register.commitments(initiative, commitments);
        List<Commitment> money =
                commitments.stream().filter(PhaseOnePledges::isMoney).toList();
        Map<String, ParticipantRegister.Part> participants =
                register.parts(initiative, money.stream().map(Commitment::actor).toList());
        replacements.syncPhaseOne(
                initiative,
                money.stream()
                        .map(it -> promise(it, participants.get(it.actor())).on(pledgedOn))
                        .toList(),
                effect);
    }

    /** Records the resources and needs of phase III, replacing the earlier ones. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recordResources(
            UUID initiative,
            BigDecimal yearlyBudget,
            BigDecimal years,
            Collection<SecuredResource> securedResources,
            Effect effect) {
        plans.save(initiative, new ResourcePlan(yearlyBudget, PESOS, years));
        recordResources(initiative, securedResources, effect);
    }

    /** Records the resources of phase III without a resource plan. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recordResources(UUID initiative, Collection<SecuredResource> securedResources, Effect effect) {
        Map<String, ParticipantRegister.Part> participants = register.parts(
                initiative,
                securedResources.stream().map(SecuredResource::contributor).toList());
        List<PledgeTerms> promises = securedResources.stream()
                .map(it -> it.by(organisation(participants.get(it.contributor())), calendar.today()))
                .toList();
        Map<String, String> purposesById = new HashMap<>();
        securedResources.stream()
                .filter(it -> !it.rowId().isEmpty())
                .forEach(it -> purposesById.put(it.rowId(), it.purpose()));
        replacements.syncPhaseThree(initiative, promises, purposesById, effect);
    }

    /** The cash rows in the answers of phase III, without those that are only applied for. */
    public static List<JsonNode> pledgedCash(JsonNode answers) {
        return answers.path("cash")
                .valueStream()
                .filter(row -> !row.path("status").asString("").equals(ContributionStatus.APPLIED.name()))
                .toList();
    }

    /** The contributions of phase III whose row can be removed in spite of receipts, because the restored pledge keeps them. */
    public Set<UUID> restorable(UUID initiative) {
        return replacements.restorable(initiative);
    }

    private static PledgeTerms promise(Commitment it, ParticipantRegister.@Nullable Part participant) {
        ActorKind kind = participant == null ? null : participant.kind();
        return PhaseOnePledges.terms(it, organisation(participant), ContributionSource.of(kind));
    }

    private static UUID organisation(ParticipantRegister.@Nullable Part participant) {
        return Objects.requireNonNull(participant).organisation();
    }
}
