package org.hito.creation.step.process;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form that records the opinions of experts and business people on the chosen economic activity. */
record ValidateActivityForm(
        List<Expert> experts,
        List<BusinessPerson> businessPeople,
        Answer activityValidated,
        @Nullable String whatToChange,
        String grounds,
        @Nullable List<String> evidence) {

    enum Answer {
        YES,
        NO
    }

    record Expert(
            String name,
            @Nullable String organisation,
            @Nullable String speciality,
            @Nullable LocalDate consultedOn,
            String opinion,
            @Nullable String remarks) {}

    record BusinessPerson(
            String name,
            @Nullable String firm,
            @Nullable String position,
            @Nullable LocalDate consultedOn,
            String opinion,
            @Nullable String remarks) {}
}
