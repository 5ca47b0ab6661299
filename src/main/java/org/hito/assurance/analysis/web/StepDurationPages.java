package org.hito.assurance.analysis.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.hito.assurance.analysis.StepDurations;
import org.hito.assurance.analysis.StepDurations.Line;
import org.hito.assurance.analysis.StepDurations.Query;
import org.hito.assurance.analysis.StepDurations.Report;
import org.hito.audit.record.KnownDifferences;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.i18n.DurationFormatter;
import org.hito.workflow.engine.StepTimes.StepDuration;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages that show step durations on the diagram and in a table, for all initiatives or for one. */
@Controller
class StepDurationPages {

    private static final String ALL = "/audit/times";
    private static final String OF_ONE = "/initiatives/{id}/diagram/times";

    private static final List<String> COLUMNS = List.of(
            "analysis.times.step",
            "analysis.times.cases",
            "analysis.times.median.days",
            "analysis.times.longest.days",
            "analysis.times.waiting",
            "analysis.times.since",
            "integrity.warning.column");

    private final StepDurations stepDurations;
    private final InitiativeFrames frames;
    private final DurationFormatter durationFormatter;
    private final AuditedCsvDownload csvDownload;
    private final CommunityCalendar calendar;
    private final KnownDifferences differences;

    StepDurationPages(
            StepDurations stepDurations,
            InitiativeFrames frames,
            DurationFormatter durationFormatter,
            AuditedCsvDownload csvDownload,
            CommunityCalendar calendar,
            KnownDifferences differences) {
        this.differences = differences;
        this.stepDurations = stepDurations;
        this.frames = frames;
        this.durationFormatter = durationFormatter;
        this.csvDownload = csvDownload;
        this.calendar = calendar;
    }

    @GetMapping({ALL, OF_ONE})
    String times(
            @PathVariable(required = false) @Nullable String id,
            @RequestParam(required = false) @Nullable String model,
            Model page) {
        Query query = query(id, model);
        Report report = stepDurations.show(query);
        String base = base(query);
        page.addAttribute("initiative", query.initiative() == null ? null : frames.of(query.initiative()));
        page.addAttribute("base", base);
        page.addAttribute("models", stepDurations.models());
        page.addAttribute("shown", report);
        page.addAttribute(
                "notes",
                report.lines().stream()
                        .map(it -> note(it, report, base + "/cases?model=" + report.model() + "&element="))
                        .toList());
        return "assurance/times";
    }

    /** The individual executions behind the statistics, longest first. */
    @GetMapping({ALL + "/cases", OF_ONE + "/cases"})
    String cases(
            @PathVariable(required = false) @Nullable String id,
            @RequestParam(required = false) @Nullable String model,
            @RequestParam(required = false) @Nullable String element,
            Model page) {
        Query query = query(id, model);
        page.addAttribute("cases", stepDurations.longest(query, element));
        page.addAttribute("most", StepDurations.LONGEST);
        page.addAttribute("initiative", query.initiative() == null ? null : frames.of(query.initiative()));
        page.addAttribute("back", base(query) + "?model=" + query.process());
        page.addAttribute("name", stepDurations.models().get(query.process()));
        return "assurance/times-cases";
    }

    @GetMapping({ALL + ".csv", OF_ONE + ".csv"})
    @ExpensiveExport
    void csv(
            @PathVariable(required = false) @Nullable String id,
            @RequestParam(required = false) @Nullable String model,
            HttpServletResponse response)
            throws IOException {
        Query query = query(id, model);
        Report report = stepDurations.show(query);
        String warning = differences.on(base(query)).isEmpty() ? null : differences.warning();
        csvDownload.send(
                base(query) + "?model=" + report.model(),
                "times-" + report.model(),
                COLUMNS,
                report.lines().stream().map(it -> cells(it, warning)),
                response);
    }

    private List<@Nullable Object> cells(Line line, @Nullable String warning) {
        StepDuration stepDuration = line.taken();
        return Arrays.<@Nullable Object>asList(
                line.name(),
                stepDuration.left(),
                days(stepDuration.median()),
                days(stepDuration.longest()),
                stepDuration.waiting(),
                stepDuration.since() == null ? null : calendar.dayOf(stepDuration.since()),
                warning);
    }

    /** Days with one decimal, as a number that a spreadsheet can calculate with. */
    private static @Nullable Double days(@Nullable Duration took) {
        return took == null ? null : Math.round(took.toMinutes() / 144.0) / 10.0;
    }

    private DiagramNote note(Line line, Report report, String cases) {
        StepDuration stepDuration = line.taken();
        String marker =
                stepDuration.waiting() > 0 ? "is-awaited" : line.equals(report.longest()) ? "is-longest" : "is-passed";
        return new DiagramNote(
                stepDuration.element(),
                durationFormatter.diagramLabel(stepDuration.median(), stepDuration.waiting()),
                marker,
                cases + stepDuration.element());
    }

    private static Query query(@Nullable String id, @Nullable String model) {
        return new Query(id == null ? null : Ids.ofInitiative(id), model);
    }

    private static String base(Query query) {
        UUID initiative = query.initiative();
        return initiative == null ? ALL : OF_ONE.replace("{id}", initiative.toString());
    }
}
