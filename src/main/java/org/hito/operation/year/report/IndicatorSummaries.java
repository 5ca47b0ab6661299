package org.hito.operation.year.report;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.Measurement;
import org.hito.results.reading.EndedSeries;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Summarises each of an initiative's indicators in a sentence, for the year's evaluation and report. */
@Component
public class IndicatorSummaries {

    /** @param said whether it is on track, and the values that show it */
    public record IndicatorSummary(String name, String said, String path) {}

    private final RateIndicators indicators;
    private final YearSubmissionTexts text;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;

    IndicatorSummaries(
            RateIndicators indicators, YearSubmissionTexts text, DateFormatter dateFormatter, Amounts amounts) {
        this.indicators = indicators;
        this.text = text;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
    }

    /** If the baseline was replaced during that year, the result against the old one comes first. */
    public List<IndicatorSummary> of(OperatingYear operatingYear) {
        return indicators.of(operatingYear.initiative()).stream()
                .map(it -> summarise(it, operatingYear.first()))
                .toList();
    }

    /** The indicators whose last target expires before the year begins. */
    public List<IndicatorSummary> withoutTarget(OperatingYear year) {
        return indicators.latest(List.of(year.initiative())).getOrDefault(year.initiative(), List.of()).stream()
                .flatMap(it -> Stream.ofNullable(it.next(year.first()))
                        .filter(target -> target.by().isBefore(year.first()))
                        .map(target -> new IndicatorSummary(
                                it.indicator().name(),
                                text.message("operation.targets.last", day(target.by())),
                                "/indicators/" + it.indicator().id())))
                .toList();
    }

    private IndicatorSummary summarise(RatedIndicator it, LocalDate since) {
        Measurement last = it.last();
        String why = text.message(
                it.reason(),
                last == null ? "" : day(last.on()),
                last == null ? "" : amount(last.value()),
                amount(it.expected()),
                it.indicator().unit());
        String now = it.reading() == Reading.ON_COURSE ? text.message("status." + it.reading()) + ". " + why : why;
        return new IndicatorSummary(
                it.indicator().name(),
                Stream.concat(
                                it.replacedSince(since).stream().map(ended -> ended(ended, it.indicator())),
                                Stream.of(now))
                        .collect(Collectors.joining(" ")),
                "/indicators/" + it.indicator().id());
    }

    private String ended(EndedSeries it, Indicator indicator) {
        return text.message(
                "results.replaced." + it.reading(),
                day(it.last().on()),
                amount(it.last().value()),
                amount(it.expected()),
                indicator.unit(),
                day(it.replacedOn()));
    }

    private String day(LocalDate day) {
        return dateFormatter.day(day);
    }

    private String amount(@Nullable BigDecimal value) {
        return value == null ? "" : amounts.number(value);
    }
}
