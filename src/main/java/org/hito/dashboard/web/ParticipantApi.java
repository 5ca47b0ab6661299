package org.hito.dashboard.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionList;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.InKind;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.organisation.register.ClusterParticipant;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.KindGroup;
import org.hito.organisation.register.ParticipantCount;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.platform.Ids;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoint that lists the organisations that take part in an initiative, with their contributions. It also
 * returns the required kinds of participant that the initiative still lacks.
 */
@RestController
@ApiTag(ApiSubject.ORGANISATIONS)
class ParticipantApi {

    /** The list of participants as JSON. */
    record Register(List<Item> items, Kinds kinds) {}

    /** @param missing the groups that the method requires and that have no participant */
    record Kinds(boolean complete, List<KindGroup> missing) {}

    /**
     * @param organisation its id in the community's directory
     * @param reasons the codes of the rules that a firm fails, or of the missing data
     */
    record Item(
            ClusterParticipant actor,
            UUID organisation,
            List<Commitment> commitments,
            List<ContributionSummary> contributions,
            Standing standing,
            List<String> reasons) {}

    /** A summary of a contribution. {@code /api/contributions} returns the details. */
    @Schema(name = "ContributionGiven")
    record ContributionSummary(
            UUID id,
            String contributor,
            ContributionSource source,
            @Nullable InKind inKind,
            BigDecimal amount,
            String currency,
            ContributionStatus status,
            @Nullable LocalDate from,
            @Nullable LocalDate until,
            String purpose) {

        static ContributionSummary of(Contribution it) {
            return new ContributionSummary(
                    it.id(),
                    it.contributor(),
                    it.source(),
                    it.inKind(),
                    it.amount(),
                    it.currency(),
                    it.status(),
                    it.from(),
                    it.until(),
                    it.purpose());
        }
    }

    private final ParticipantRegister register;
    private final ContributionList contributions;
    private final InitiativeAccess access;

    ParticipantApi(ParticipantRegister register, ContributionList contributions, InitiativeAccess access) {
        this.register = register;
        this.contributions = contributions;
        this.access = access;
    }

    @GetMapping("/api/initiatives/{id}/actors")
    @Operation(operationId = "actor_data", summary = "List the organisations that take part in an initiative")
    Register data(@PathVariable String id) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<RegisteredParticipant> participants = register.seenWith(access.sight(initiative), initiative.id());
        List<KindGroup> missing = ParticipantCount.of(participants).missing();
        Map<UUID, List<ContributionSummary>> given = contributionsByOrganisation(initiative);
        boolean team = access.sight(initiative) == Sight.TEAM;
        return new Register(
                participants.stream()
                        .map(it -> new Item(
                                team ? it.actor() : it.actor().withoutContact(),
                                it.organisation(),
                                it.commitments(),
                                given.getOrDefault(it.organisation(), List.of()),
                                it.standing(),
                                it.reasons()))
                        .toList(),
                new Kinds(missing.isEmpty(), missing));
    }

    /** Groups the contributions that the user may see by contributing organisation. */
    private Map<UUID, List<ContributionSummary>> contributionsByOrganisation(Initiative initiative) {
        return contributions.of(initiative).stream()
                .collect(Collectors.groupingBy(
                        Contribution::organisation, Collectors.mapping(ContributionSummary::of, Collectors.toList())));
    }
}
