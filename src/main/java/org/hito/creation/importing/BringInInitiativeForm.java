package org.hito.creation.importing;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.initiative.Phase;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.OrganisationFacts;
import org.jspecify.annotations.Nullable;

/**
 * The form for importing an existing initiative: its registration data, past milestones, participants, commitments, funding
 * and plan.
 */
record BringInInitiativeForm(
        Standing phase,
        String name,
        String opportunity,
        String economicActivity,
        String activityName,
        String scope,
        String territory,
        @Nullable String proximityGrounds,
        @Nullable List<Municipality> municipalities,
        List<String> objectives,
        @Nullable String otherObjective,
        @Nullable Boolean undocumented,
        @Nullable LocalDate decidedM1,
        @Nullable String decidedByM1,
        @Nullable String minutesM1,
        @Nullable LocalDate decidedM2,
        @Nullable String decidedByM2,
        @Nullable String minutesM2,
        @Nullable LocalDate decidedM3,
        @Nullable String decidedByM3,
        @Nullable String minutesM3,
        @Nullable LocalDate launchedOn,
        @Nullable LocalDate decidedM4,
        @Nullable String decidedByM4,
        @Nullable String minutesM4,
        @Nullable LocalDate plannedM1,
        @Nullable LocalDate plannedM2,
        @Nullable LocalDate plannedM3,
        @Nullable LocalDate plannedM4,
        @Nullable List<ParticipantRow> actors,
        @Nullable List<CommitmentRow> commitments,
        @Nullable List<CashRow> cash,
        @Nullable List<ActionRow> actions,
        @Nullable String professional,
        @Nullable String secretary) {

    /** What is not documented takes the date and the decider of the fourth milestone. */
    BringInInitiativeForm {
        if (Boolean.TRUE.equals(undocumented)) {
            decidedM1 = decidedM2 = decidedM3 = launchedOn = decidedM4;
            decidedByM1 = decidedByM2 = decidedByM3 = decidedByM4;
        }
    }

    record Municipality(String municipality, @Nullable String department) {}

    record ParticipantRow(
            String name,
            @Nullable String taxId,
            ActorKind kind,
            @Nullable ChainLink chainLink,
            @Nullable FirmSize size,
            @Nullable Boolean anchor,
            @Nullable Boolean constituted,
            String municipality) {

        OrganisationFacts facts(String registeredName) {
            return new OrganisationFacts(
                    registeredName,
                    kind,
                    chainLink,
                    size,
                    anchor,
                    municipality,
                    null,
                    null,
                    OrganisationFacts.ticked(constituted));
        }
    }

    record CommitmentRow(
            String actor,
            CommitmentKind kindOfCommitment,
            String description,
            @Nullable BigDecimal hoursPerMonth,
            @Nullable BigDecimal amount,
            @Nullable String currency,
            String signatory,
            LocalDate until) {}

    record CashRow(
            String contributor,
            ContributionSource source,
            BigDecimal amount,
            String currency,
            ContributionStatus status,
            LocalDate from,
            LocalDate until,
            String purpose) {}

    record ActionRow(
            String axis,
            String action,
            String deliverable,
            String owner,
            LocalDate start,
            LocalDate end,
            String indicator) {}

    /** The milestones that were decided before the import, in order. */
    List<PassedMilestone> passed() {
        return Stream.of(
                        PassedMilestone.of(Phase.MOBILISATION, decidedM1, decidedByM1, minutesM1, undocumented),
                        PassedMilestone.of(Phase.STRATEGY, decidedM2, decidedByM2, minutesM2, undocumented),
                        PassedMilestone.of(Phase.STRUCTURING, decidedM3, decidedByM3, minutesM3, undocumented),
                        PassedMilestone.of(Phase.IMPLEMENTATION, decidedM4, decidedByM4, minutesM4, undocumented))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The planned dates of the future milestones. */
    Map<Phase, LocalDate> planned() {
        Map<Phase, LocalDate> planned = new EnumMap<>(Phase.class);
        add(planned, Phase.MOBILISATION, plannedM1);
        add(planned, Phase.STRATEGY, plannedM2);
        add(planned, Phase.STRUCTURING, plannedM3);
        add(planned, Phase.IMPLEMENTATION, plannedM4);
        return planned;
    }

    private static void add(Map<Phase, LocalDate> planned, Phase phase, @Nullable LocalDate day) {
        if (day != null) {
            planned.put(phase, day);
        }
    }

    /** One date per milestone, in order: decided or planned. */
    List<LocalDate> days() {
        return List.of(
                either(decidedM1, plannedM1),
                either(decidedM2, plannedM2),
                either(decidedM3, plannedM3),
                either(decidedM4, plannedM4));
    }

    private static LocalDate either(@Nullable LocalDate decided, @Nullable LocalDate planned) {
        return decided == null ? Objects.requireNonNull(planned) : decided;
    }
}
