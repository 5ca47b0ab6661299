package org.hito.assurance.search.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.assurance.search.DecisionSample;
import org.hito.assurance.search.ExpenseSample;
import org.hito.assurance.search.GateSample;
import org.hito.assurance.search.SampleCriteria;
import org.hito.assurance.search.SampleQuery;
import org.hito.council.rule.Outcome;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** The page for seeded samples, and the REST endpoint for a sample of decisions. */
@Controller
class SamplePages {

    @Schema(name = "DecisionSample")
    record SampleJson(String seed, LocalDate from, LocalDate to, int among, List<SampledJson> items) {}

    @Schema(name = "SampledDecision")
    record SampledJson(UUID id, String title, Outcome outcome, OffsetDateTime decidedAt) {}

    private final DecisionSample sample;
    private final CommunityCalendar calendar;
    private final ExpenseSample expenseSample;
    private final GateSample gateSample;
    private final WorkingPaper paper;

    SamplePages(
            DecisionSample sample,
            CommunityCalendar calendar,
            ExpenseSample expenseSample,
            GateSample gateSample,
            WorkingPaper paper) {
        this.sample = sample;
        this.calendar = calendar;
        this.expenseSample = expenseSample;
        this.gateSample = gateSample;
        this.paper = paper;
    }

    @GetMapping("/audit/sample")
    String sample(SampleQuery named, Model model) {
        SampleCriteria criteria = named.asked(calendar);
        sample.mayDraw(criteria);
        model.addAttribute("asked", criteria);
        model.addAttribute("most", SampleCriteria.MAX_SIZE);
        if (!criteria.seed().isEmpty()) {
            switch (criteria.subject()) {
                case DECISIONS -> {
                    DecisionSample.Sample drawn = sample.draw(criteria);
                    paper.offer(model.addAttribute("drawn", drawn), criteria, drawn);
                }
                case GATES -> {
                    GateSample.Sample drawn = gateSample.draw(criteria);
                    paper.offer(model.addAttribute("gates", drawn), criteria, drawn);
                }
                case EXPENSES -> {
                    ExpenseSample.Sample drawn = expenseSample.draw(criteria);
                    paper.offer(model.addAttribute("expenses", drawn), criteria, drawn);
                }
            }
        }
        return "assurance/audit-sample";
    }

    @GetMapping("/api/audit/sample")
    @ResponseBody
    @Operation(
            summary = "Draw a reproducible sample of decisions",
            description = "The sample contains the decisions with the lowest SHA-256 of `seed:id`.")
    SampleJson drawn(
            @RequestParam String seed,
            @RequestParam(required = false) @Nullable Integer size,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to,
            @Parameter(
                            description =
                                    "With `expenses` or `gates`, the response is that of `GET /api/audit/sample/expenses` or `GET /api/audit/sample/gates`")
                    @RequestParam(required = false)
                    @Nullable
                    String of) {
        SampleCriteria criteria = new SampleQuery(of, seed, size, from, to).asked(calendar);
        DecisionSample.Sample drawn = sample.draw(criteria);
        return new SampleJson(
                criteria.seed(),
                criteria.from(),
                criteria.to(),
                drawn.among(),
                drawn.decisions().stream()
                        .map(it -> new SampledJson(it.id(), it.title(), it.outcome(), calendar.at(it.decidedAt())))
                        .toList());
    }
}
