package org.hito.dashboard.report.web;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import org.hito.dashboard.report.ReportPeriod;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.format.annotation.DateTimeFormat.ISO;
import org.springframework.util.StringUtils;

/** The query parameters that choose a report's period. The explicit schemas keep {@code null} out of their OpenAPI types. */
record ReportPeriodParams(
        @Parameter(schema = @Schema(type = "string")) @Nullable
        String period,

        @Parameter(schema = @Schema(type = "string", format = "date")) @DateTimeFormat(iso = ISO.DATE) @Nullable
        LocalDate from,

        @Parameter(schema = @Schema(type = "string", format = "date")) @DateTimeFormat(iso = ISO.DATE) @Nullable
        LocalDate to) {

    ReportPeriod toPeriod(LocalDate today) {
        return ReportPeriod.of(period, from, to, today);
    }

    /** Whether the request names a period, instead of leaving the default. */
    boolean chosen() {
        return StringUtils.hasText(period) || from != null || to != null;
    }
}
