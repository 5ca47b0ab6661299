package org.hito.assurance.analysis.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.assurance.analysis.PerformanceReport;
import org.hito.assurance.analysis.ProcessPerformance;
import org.hito.assurance.analysis.StepDurations.Query;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for process statistics: step durations, on-time rates and the paths taken. */
@RestController
class PerformanceApi {

    private final ProcessPerformance performance;

    PerformanceApi(ProcessPerformance performance) {
        this.performance = performance;
    }

    @GetMapping("/api/performance")
    @Operation(
            summary = "Read the durations, on-time rates and path frequencies of a process",
            description = "Team members get their own initiatives, auditors all of them, and administrators anonymous"
                    + " totals. `release` and `compare` are release numbers.")
    PerformanceReport read(
            @RequestParam(required = false) @Nullable String model,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable Integer release,
            @RequestParam(required = false) @Nullable Integer compare) {
        return performance.report(new Query(initiative, model), release, compare);
    }
}
