package org.hito.assurance.finding;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The input for a new finding. */
record WriteFindingForm(
        String title,
        String words,
        UUID owner,
        LocalDate due,
        @Nullable String entry) {}
