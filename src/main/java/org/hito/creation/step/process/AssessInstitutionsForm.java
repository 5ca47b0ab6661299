package org.hito.creation.step.process;

import java.time.LocalDate;
import java.util.List;
import org.hito.organisation.register.ActorKind;
import org.jspecify.annotations.Nullable;

/** The form that assesses the institutions around the cluster and their capacities. */
record AssessInstitutionsForm(
        List<Row> institutions,
        @Nullable List<Gap> institutionGaps,
        @Nullable String institutionalReadiness,
        @Nullable String grounds,
        @Nullable List<String> evidence) {

    record Row(
            String name,
            ActorKind kind,
            @Nullable String part,
            String capacity,
            @Nullable String willingness,
            @Nullable String limits) {}

    record Gap(
            String gap, @Nullable String filledBy, @Nullable LocalDate expectedBy) {}
}
