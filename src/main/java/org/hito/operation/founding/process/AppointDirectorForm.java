package org.hito.operation.founding.process;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form for a director's term of office. */
record AppointDirectorForm(
        @Nullable String director,
        List<String> profile,
        LocalDate since,
        LocalDate until,
        @Nullable List<String> evidence) {}
