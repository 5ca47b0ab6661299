package org.hito.assurance.search.web;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import org.hito.assurance.search.GateSample;
import org.hito.assurance.search.SampleCriteria;
import org.hito.assurance.search.SampleQuery;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.decision.GateDecisionView;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Draws a sample of gate decisions. It has a path of its own too, because OpenAPI cannot tie a response type to a query parameter. */
@RestController
class GateSampleApi {

    @Schema(name = "GateSample")
    record SampleJson(String seed, LocalDate from, LocalDate to, int among, List<GateDecisionView> items) {}

    private final GateSample sample;
    private final CommunityCalendar calendar;

    GateSampleApi(GateSample sample, CommunityCalendar calendar) {
        this.sample = sample;
        this.calendar = calendar;
    }

    @GetMapping("/api/audit/sample/gates")
    @Operation(
            summary = "Draw a reproducible sample of gate decisions",
            description = "The sample contains the decisions with the lowest SHA-256 of `seed:project:number`.")
    SampleJson drawGates(
            @RequestParam String seed,
            @RequestParam(required = false) @Nullable Integer size,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to) {
        SampleCriteria criteria = new SampleQuery(SampleQuery.GATES, seed, size, from, to).asked(calendar);
        GateSample.Sample result = sample.draw(criteria);
        return new SampleJson(criteria.seed(), criteria.from(), criteria.to(), result.among(), result.decisions());
    }

    @Hidden
    @GetMapping(path = "/api/audit/sample", params = "of=" + SampleQuery.GATES)
    SampleJson drawByParameter(@RequestParam String seed, @ParameterObject SampleQuery query) {
        return drawGates(seed, query.size(), query.from(), query.to());
    }
}
