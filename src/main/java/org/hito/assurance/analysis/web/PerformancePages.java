package org.hito.assurance.analysis.web;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.assurance.analysis.Disclosure;
import org.hito.assurance.analysis.PerformanceReport;
import org.hito.assurance.analysis.PerformanceReport.PathMetrics;
import org.hito.assurance.analysis.PerformanceReport.ReleaseMetrics;
import org.hito.assurance.analysis.PerformanceReport.StepMetrics;
import org.hito.assurance.analysis.PerformanceScope;
import org.hito.assurance.analysis.ProcessPerformance;
import org.hito.assurance.analysis.StepDurations;
import org.hito.assurance.analysis.StepDurations.Query;
import org.hito.initiative.Initiatives;
import org.hito.platform.i18n.DurationFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows how a process performs, on its diagram and in tables. */
@Controller
class PerformancePages {

    /** The diagram of one release, with its metrics as notes. */
    record AnnotatedDiagram(ReleaseMetrics metrics, List<DiagramNote> notes) {}

    /**
     * A step or a path in each of the shown releases.
     *
     * @param cells one for each release; null where the release lacks the step or path
     */
    record Row<T>(String id, T first, List<@Nullable T> cells) {}

    private final ProcessPerformance performance;
    private final PerformanceScope scopes;
    private final StepDurations stepDurations;
    private final Initiatives initiatives;
    private final DurationFormatter durationFormatter;
    private final MessageSource messages;

    PerformancePages(
            ProcessPerformance performance,
            PerformanceScope scopes,
            StepDurations stepDurations,
            Initiatives initiatives,
            DurationFormatter durationFormatter,
            MessageSource messages) {
        this.performance = performance;
        this.scopes = scopes;
        this.stepDurations = stepDurations;
        this.initiatives = initiatives;
        this.durationFormatter = durationFormatter;
        this.messages = messages;
    }

    @GetMapping("/performance")
    String show(
            @RequestParam(required = false) @Nullable String model,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable Integer release,
            @RequestParam(required = false) @Nullable Integer compare,
            Model page) {
        PerformanceReport report = performance.report(new Query(initiative, model), release, compare);
        List<ReleaseMetrics> shown = Stream.concat(Stream.of(report.metrics()), Stream.ofNullable(report.comparison()))
                .toList();
        page.addAttribute("report", report);
        page.addAttribute("models", stepDurations.models());
        page.addAttribute("chosen", initiative);
        page.addAttribute("choices", choices(initiative));
        page.addAttribute("minimum", Disclosure.MINIMUM);
        page.addAttribute(
                "diagrams",
                shown.stream().map(it -> new AnnotatedDiagram(it, notes(it))).toList());
        page.addAttribute("stepRows", rows(shown, ReleaseMetrics::steps, StepMetrics::element));
        page.addAttribute("pathRows", rows(shown, ReleaseMetrics::paths, PathMetrics::flow));
        return "assurance/performance";
    }

    /** Sorted by name. An auditor may have chosen an initiative without being on its team. */
    private List<Map.Entry<UUID, String>> choices(@Nullable UUID chosen) {
        Set<UUID> ids = scopes.ownInitiatives();
        if (chosen != null) {
            ids.add(chosen);
        }
        return initiatives.names(ids).entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .toList();
    }

    private static <T> List<Row<T>> rows(
            List<ReleaseMetrics> shown, Function<ReleaseMetrics, List<T>> items, Function<T, String> id) {
        Map<String, Row<T>> rows = new LinkedHashMap<>();
        for (int column = 0; column < shown.size(); column++) {
            for (T item : items.apply(shown.get(column))) {
                rows.computeIfAbsent(
                                id.apply(item),
                                key -> new Row<>(key, item, new ArrayList<>(Collections.nCopies(shown.size(), null))))
                        .cells()
                        .set(column, item);
            }
        }
        return List.copyOf(rows.values());
    }

    private List<DiagramNote> notes(ReleaseMetrics metrics) {
        Stream<DiagramNote> steps = metrics.steps().stream()
                .map(it -> note(it.element(), text(it), isMostlyLate(it) ? "is-late" : "is-passed"));
        // The paths of the drawn release come first. An earlier release may have used the same arrow for another one.
        Set<String> flows = new HashSet<>();
        Stream<DiagramNote> paths = metrics.paths().stream()
                .filter(it -> flows.add(it.flow()))
                .map(it -> note(it.flow(), percent(it.percent()), "is-path"));
        return Stream.concat(steps, paths).filter(it -> !it.text().isEmpty()).toList();
    }

    private static boolean isMostlyLate(StepMetrics step) {
        return step.onTimePercent() != null && step.onTimePercent() < 50;
    }

    private static DiagramNote note(String element, String text, String marker) {
        return new DiagramNote(element, text, marker, "#row-" + element);
    }

    private String text(StepMetrics step) {
        return Stream.of(durationFormatter.diagramLabel(step.median(), 0), percent(step.onTimePercent()))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private String percent(@Nullable Integer value) {
        return value == null
                ? ""
                : messages.getMessage("performance.percent", new Object[] {value}, LocaleContextHolder.getLocale());
    }
}
