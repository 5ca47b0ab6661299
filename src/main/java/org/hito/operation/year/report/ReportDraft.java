package org.hito.operation.year.report;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ReadYear;
import org.hito.platform.text.Excerpts;
import org.springframework.stereotype.Component;

/** Drafts the summary of the annual report from what was entered during the year. */
@Component
public class ReportDraft {

    private static final int LONGEST = 3_000;

    private final OperatingYearRepository operatingYearRepository;
    private final ReadYear read;
    private final IndicatorSummaries indicators;
    private final YearSubmissionTexts text;

    ReportDraft(
            OperatingYearRepository operatingYearRepository,
            ReadYear read,
            IndicatorSummaries indicators,
            YearSubmissionTexts text) {
        this.operatingYearRepository = operatingYearRepository;
        this.read = read;
        this.indicators = indicators;
        this.text = text;
    }

    public String of(UUID id) {
        OperatingYear of = operatingYearRepository.get(id);
        YearView year = read.of(of);
        List<String> lines = new ArrayList<>();
        text.goal(year).ifPresent(lines::add);
        if (year.evaluation() != null) {
            lines.add(text.message("operation.achieved." + year.evaluation().achieved()));
            lines.add(year.evaluation().results());
            lines.add(year.evaluation().lessons());
        }
        if (year.compared() != null) {
            year.compared().stream()
                    .map(it -> text.message("operation.compared", it.indicator(), it.said(), it.trust()))
                    .forEach(lines::add);
        }
        indicators.of(of).forEach(it -> lines.add(it.name() + ": " + it.said()));
        year.factors().stream()
                .filter(YearView.FactorRating::weak)
                .map(it ->
                        text.message("operation.weak", text.message("operation.factor." + it.factor()), it.evidence()))
                .forEach(lines::add);
        String draft = String.join("\n", lines);
        return Excerpts.within(draft, LONGEST);
    }
}
