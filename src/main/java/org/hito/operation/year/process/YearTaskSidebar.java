package org.hito.operation.year.process;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearModel;
import org.hito.operation.year.action.ActionBaselines;
import org.hito.operation.year.report.IndicatorSummaries;
import org.hito.results.comparison.CompareFirms;
import org.hito.results.comparison.FirmComparisonTexts;
import org.hito.results.design.EvaluationDesigns;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Supplies the content beside a task of an operating year, such as the council's latest remarks and a link to the
 * initiative's years.
 */
@Component
class YearTaskSidebar implements TaskAside {

    private static final String EVALUATION = "evaluate-year";
    private static final String PLAN = "plan-year";
    private static final String QUARTER = "report-quarter";

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final ActionBaselines baselines;
    private final IndicatorSummaries indicators;
    private final CompareFirms compare;
    private final FirmComparisonTexts comparisonTexts;
    private final EvaluationDesigns designs;
    private final MessageSource messages;

    YearTaskSidebar(
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            ActionBaselines baselines,
            IndicatorSummaries indicators,
            CompareFirms compare,
            FirmComparisonTexts comparisonTexts,
            EvaluationDesigns designs,
            MessageSource messages) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.baselines = baselines;
        this.indicators = indicators;
        this.compare = compare;
        this.comparisonTexts = comparisonTexts;
        this.designs = designs;
        this.messages = messages;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        if (!task.process().equals(YearModel.ID)) {
            return List.of();
        }
        OperatingYear operatingYear = operatingYearRepository.get(UUID.fromString(task.businessKey()));
        List<Line> remarkLines = new ArrayList<>();
        operatingYearRepository
                .lastRemarks(operatingYear)
                .ifPresent(remarks -> remarks.lines().forEach(line -> remarkLines.add(new Line(line, null, null))));
        List<Section> sections = new ArrayList<>();
        if (EVALUATION.equals(task.form())) {
            sections.add(designed(operatingYear));
            sections.add(new Section(
                    text("operation.indicators"),
                    true,
                    indicators.of(operatingYear).stream()
                            .map(it -> new Line(it.name(), it.said(), it.path()))
                            .toList()));
            sections.add(compared(operatingYear));
        }
        if (PLAN.equals(task.form())) {
            sections.add(new Section(
                    text("operation.targets.expiring"),
                    true,
                    indicators.withoutTarget(operatingYear).stream()
                            .map(it -> new Line(it.name(), it.said(), it.path()))
                            .toList()));
        }
        if (QUARTER.equals(task.form())) {
            List<Line> missing = actions.of(operatingYear.id()).stream()
                    .flatMap(it -> baselines.missing(operatingYear, it).stream())
                    .distinct()
                    .map(it -> new Line(it.indicator(), text("operation.baseline.say"), it.path()))
                    .toList();
            sections.add(new Section(text("operation.baseline.missing"), true, missing));
        }
        sections.addAll(List.of(
                new Section(text("operation.aside.remarks"), true, remarkLines),
                new Section(
                        text("operation.aside.years"),
                        true,
                        List.of(new Line(
                                text("operation.aside.read"),
                                null,
                                "/initiatives/" + operatingYear.initiative() + "/years")))));
        return sections;
    }

    @Override
    public List<String> warnings(TaskFacts task) {
        if (!task.process().equals(YearModel.ID) || !PLAN.equals(task.form())) {
            return List.of();
        }
        OperatingYear year = operatingYearRepository.get(UUID.fromString(task.businessKey()));
        String names = indicators.withoutTarget(year).stream()
                .map(IndicatorSummaries.IndicatorSummary::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? List.of()
                : List.of(text("operation.targets.ask", String.valueOf(year.number()), names));
    }

    /** Links to the evaluation design, or prompts for one if it is missing. */
    private Section designed(OperatingYear operatingYear) {
        String path = "/initiatives/" + operatingYear.initiative() + "/results/design";
        Line line = designs.last(operatingYear.initiative()).isPresent()
                ? new Line(text("operation.design.read"), null, path)
                : new Line(text("operation.design.say"), text("operation.design.missing"), path + "/change");
        return new Section(text("results.design.title"), true, List.of(line));
    }

    /** Shows how participating firms compare with others, and how reliable that is. */
    private Section compared(OperatingYear operatingYear) {
        String path =
                "/initiatives/" + operatingYear.initiative() + "/results/comparison?year=" + operatingYear.number();
        List<Line> lines = new ArrayList<>(compare.of(operatingYear.initiative(), operatingYear.number()).stream()
                .map(it -> new Line(it.name(), comparisonTexts.said(it) + " " + comparisonTexts.trust(it), path))
                .toList());
        if (lines.isEmpty()) {
            lines.add(new Line(text("results.comparison.empty"), text("results.comparison.empty.text"), path));
        }
        return new Section(text("results.comparison"), true, lines);
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
