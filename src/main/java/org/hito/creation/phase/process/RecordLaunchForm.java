package org.hito.creation.phase.process;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form that records the initiative's official public launch. */
record RecordLaunchForm(
        LocalDate launchedOn,
        String place,
        @Nullable BigDecimal invited,
        @Nullable BigDecimal attended,
        @Nullable List<String> guests,
        @Nullable String speakers,
        @Nullable String message,
        @Nullable List<Coverage> coverage,
        @Nullable List<String> evidence) {

    record Coverage(
            String outlet,
            @Nullable String kind,
            @Nullable LocalDate publishedOn,
            @Nullable String reference) {}
}
