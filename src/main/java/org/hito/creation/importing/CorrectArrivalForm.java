package org.hito.creation.importing;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** The form that corrects the phase and past milestones of an imported initiative. */
record CorrectArrivalForm(
        Standing phase,
        @Nullable Boolean undocumented,
        @Nullable LocalDate decidedM1,
        @Nullable String decidedByM1,
        @Nullable LocalDate decidedM2,
        @Nullable String decidedByM2,
        @Nullable LocalDate decidedM3,
        @Nullable String decidedByM3,
        @Nullable LocalDate launchedOn,
        @Nullable LocalDate decidedM4,
        @Nullable String decidedByM4,
        @Nullable LocalDate plannedM1,
        @Nullable LocalDate plannedM2,
        @Nullable LocalDate plannedM3,
        @Nullable LocalDate plannedM4,
        String grounds) {

    /** What is not documented takes the date and the decider of the fourth milestone. */
    CorrectArrivalForm {
        if (Boolean.TRUE.equals(undocumented)) {
            decidedM1 = decidedM2 = decidedM3 = launchedOn = decidedM4;
            decidedByM1 = decidedByM2 = decidedByM3 = decidedByM4;
        }
    }

    /** The milestones that were decided before the import, in order; their minutes are stored separately. */
    List<PassedMilestone> passed() {
        return Stream.of(
                        PassedMilestone.of(Phase.MOBILISATION, decidedM1, decidedByM1, null, undocumented),
                        PassedMilestone.of(Phase.STRATEGY, decidedM2, decidedByM2, null, undocumented),
                        PassedMilestone.of(Phase.STRUCTURING, decidedM3, decidedByM3, null, undocumented),
                        PassedMilestone.of(Phase.IMPLEMENTATION, decidedM4, decidedByM4, null, undocumented))
                .flatMap(Optional::stream)
                .toList();
    }

    /** One date per milestone, in order: from this form, or else as planned. */
    List<LocalDate> days(Initiative initiative) {
        return Stream.of(Phase.values())
                .map(phase -> switch (phase) {
                    case MOBILISATION -> first(decidedM1, plannedM1, initiative, phase);
                    case STRATEGY -> first(decidedM2, plannedM2, initiative, phase);
                    case STRUCTURING -> first(decidedM3, plannedM3, initiative, phase);
                    case IMPLEMENTATION -> first(decidedM4, plannedM4, initiative, phase);
                })
                .toList();
    }

    private static LocalDate first(
            @Nullable LocalDate decided, @Nullable LocalDate planned, Initiative initiative, Phase phase) {
        return decided != null
                ? decided
                : planned != null ? planned : initiative.milestone(phase).planned();
    }
}
