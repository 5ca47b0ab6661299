package org.hito.assurance.analysis.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import org.hito.assurance.analysis.StepDurations;
import org.hito.assurance.analysis.StepDurations.Line;
import org.hito.assurance.analysis.StepDurations.Query;
import org.hito.assurance.analysis.StepDurations.Report;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.StepTimes.StepDuration;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for step durations. */
@RestController
class StepDurationApi {

    @Schema(name = "TimesOfSteps")
    record TimesJson(String model, String name, List<StepJson> steps) {}

    /**
     * @param cases how often the step was completed
     * @param medianSeconds the median duration of those cases, or null if there are none
     * @param since when the oldest waiting case reached the step
     */
    @Schema(name = "TimesOfStep")
    record StepJson(
            String element,
            String name,
            int cases,
            @Nullable Long medianSeconds,
            @Nullable Long longestSeconds,
            int waiting,
            @Nullable OffsetDateTime since) {}

    private final StepDurations stepDurations;
    private final CommunityCalendar calendar;

    StepDurationApi(StepDurations stepDurations, CommunityCalendar calendar) {
        this.stepDurations = stepDurations;
        this.calendar = calendar;
    }

    @GetMapping("/api/audit/times")
    @Operation(
            operationId = "times_all",
            summary = "Read the step durations and waiting work of all initiatives",
            description = "For auditors.")
    TimesJson all(@RequestParam(required = false) @Nullable String model) {
        return json(stepDurations.show(new Query(null, model)));
    }

    @GetMapping("/api/initiatives/{id}/times")
    @Operation(
            operationId = "times_ofInitiative",
            summary = "Read the step durations and waiting work of an initiative")
    TimesJson ofInitiative(@PathVariable String id, @RequestParam(required = false) @Nullable String model) {
        return json(stepDurations.show(new Query(Ids.ofInitiative(id), model)));
    }

    private TimesJson json(Report report) {
        return new TimesJson(
                report.model(),
                report.name(),
                report.lines().stream().map(this::json).toList());
    }

    private StepJson json(Line line) {
        StepDuration stepDuration = line.taken();
        return new StepJson(
                stepDuration.element(),
                line.name(),
                stepDuration.left(),
                seconds(stepDuration.median()),
                seconds(stepDuration.longest()),
                stepDuration.waiting(),
                stepDuration.since() == null ? null : calendar.at(stepDuration.since()));
    }

    private static @Nullable Long seconds(@Nullable Duration took) {
        return took == null ? null : took.toSeconds();
    }
}
