package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** @param due if it is absent, that of the application, unless that day has come */
record AwardApplicationForm(
        LocalDate day,
        BigDecimal amount,
        @Nullable LocalDate due,
        @Nullable String grounds) {}
