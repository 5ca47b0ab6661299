package org.hito.dashboard.report;

import static org.hito.dashboard.report.ReportRows.row;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.results.reading.IndicatorChart;
import org.hito.results.reading.RatedIndicator;
import org.springframework.stereotype.Component;

/** Builds, for the management report, a chart and a table of values for each indicator that has measurements. */
@Component
public class IndicatorChartBuilder {

    /** @param table has the indicator's name as its title */
    public record Figure(UUID indicator, IndicatorChart chart, ReportTable table) {}

    static final List<String> COLUMNS = List.of("day", "value-kind", "amount");

    /** This many baselines and measurements fit beside a chart. The workbook has all of them. */
    private static final int LATEST = 6;

    private final ReportText text;

    IndicatorChartBuilder(ReportText text) {
        this.text = text;
    }

    public List<Figure> of(List<RatedIndicator> indicators) {
        return indicators.stream()
                .filter(it -> !it.measurements().isEmpty())
                .flatMap(it -> Stream.ofNullable(IndicatorChart.of(it)).map(chart -> figure(it, chart)))
                .toList();
    }

    /** The baselines and measurements by date, then the targets. */
    List<List<Object>> values(RatedIndicator read) {
        return Stream.concat(
                        read.values().stream()
                                .map(it -> row(it.on(), text.get("report.value." + it.kind()), it.value())),
                        read.indicator().running().targets().stream()
                                .map(it -> row(it.by(), text.heading("target"), it.value())))
                .toList();
    }

    static String title(RatedIndicator read) {
        return read.indicator().name() + " (" + read.indicator().unit() + ")";
    }

    private Figure figure(RatedIndicator read, IndicatorChart chart) {
        List<List<Object>> rows = values(read);
        int omitted = Math.max(0, read.values().size() - LATEST);
        String note = omitted == 0 ? "" : text.get("report.values.earlier");
        return new Figure(
                read.indicator().id(),
                chart,
                text.table(title(read), COLUMNS, rows.subList(omitted, rows.size()), note));
    }
}
