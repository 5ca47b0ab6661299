package org.hito.creation.step.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form that designs the initiative's organisation: advisory council, director, team, working groups and resources. */
record DesignOrganisationForm(
        List<Seat> advisorySeats,
        String directorName,
        List<String> directorProfile,
        @Nullable List<String> directorSkills,
        @Nullable List<String> directorDuties,
        @Nullable String professional,
        @Nullable String secretary,
        @Nullable List<String> professionalDuties,
        @Nullable List<String> secretaryDuties,
        @Nullable List<Group> workingGroups,
        @Nullable String hostEntity,
        String premises,
        @Nullable List<String> operatingMeans,
        @Nullable String organisationReady,
        @Nullable List<String> organisationChart) {

    record Seat(
            @Nullable String firm,
            @Nullable String holder,
            @Nullable String position) {}

    record Group(String theme, @Nullable String members) {}
}
