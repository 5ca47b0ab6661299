package org.hito.results.reading;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Series;
import org.hito.results.measurement.Measurement;
import org.jspecify.annotations.Nullable;

/**
 * The coordinates of an indicator's SVG chart: measurements and the planned path to the targets, with a break at each new
 * baseline.
 *
 * @param planned the SVG points of each series' planned line
 * @param measured the SVG points of each series' measured line
 * @param marks the markers of baselines, targets and measurements
 * @param values the horizontal grid lines, with their values
 * @param first the date at the left edge
 * @param last the date at the right edge
 * @param breaks the positions at which a later series begins
 */
public record IndicatorChart(
        List<String> planned,
        List<String> measured,
        List<Mark> marks,
        List<Line> values,
        LocalDate first,
        LocalDate last,
        List<Double> breaks) {

    public static final int WIDTH = 480;
    public static final int HEIGHT = 260;
    public static final int LEFT = 66;
    public static final int RIGHT = WIDTH - 12;
    public static final int TOP = 14;
    public static final int BOTTOM = HEIGHT - 30;

    /** @param kind baseline, target or measured */
    public record Mark(String kind, double x, double y) {}

    public record Line(BigDecimal value, double y) {}

    private record Point(String kind, LocalDate day, BigDecimal value) {}

    /** Returns null if the data cover fewer than two dates. */
    public static @Nullable IndicatorChart of(RatedIndicator read) {
        Indicator indicator = read.indicator();
        List<List<Point>> ways = new ArrayList<>();
        List<List<Point>> walked = new ArrayList<>();
        for (Series series : indicator.series()) {
            ways.add(plannedPoints(series, end(indicator.series(), series)));
            walked.add(measuredPoints(series, end(indicator.series(), series), read.measurements()));
        }
        List<Point> all = Stream.concat(ways.stream(), walked.stream())
                .flatMap(List::stream)
                .toList();
        LocalDate first =
                all.stream().map(Point::day).min(Comparator.naturalOrder()).orElse(LocalDate.EPOCH);
        LocalDate last =
                all.stream().map(Point::day).max(Comparator.naturalOrder()).orElse(first);
        if (first.equals(last)) {
            return null;
        }
        ChartScale scale = ChartScale.of(all.stream().map(Point::value).toList());
        Frame frame = new Frame(first, last, scale);
        return new IndicatorChart(
                ways.stream().filter(it -> it.size() > 1).map(frame::line).toList(),
                walked.stream().filter(it -> it.size() > 1).map(frame::line).toList(),
                all.stream().distinct().map(frame::mark).toList(),
                scale.lines().stream().map(it -> new Line(it, frame.y(it))).toList(),
                first,
                last,
                indicator.series().stream()
                        .skip(1)
                        .map(Series::baseline)
                        .filter(Objects::nonNull)
                        .map(it -> frame.x(it.on()))
                        .toList());
    }

    /** A series ends where the next one begins, even if it has later measurements. */
    static LocalDate end(List<Series> all, Series series) {
        return all.stream()
                .filter(it -> it.number() > series.number())
                .map(Series::baseline)
                .filter(Objects::nonNull)
                .map(Baseline::on)
                .findFirst()
                .orElse(LocalDate.MAX);
    }

    private static List<Point> plannedPoints(Series series, LocalDate end) {
        return Stream.concat(
                        baseline(series), series.targets().stream().map(it -> new Point("target", it.by(), it.value())))
                .filter(it -> !it.day().isAfter(end))
                .toList();
    }

    private static List<Point> measuredPoints(Series series, LocalDate end, List<Measurement> measurements) {
        return Stream.concat(
                        baseline(series),
                        measurements.stream()
                                .filter(it -> it.series() == series.number()
                                        && !it.on().isAfter(end))
                                .map(it -> new Point("measured", it.on(), it.value())))
                .toList();
    }

    private static Stream<Point> baseline(Series series) {
        Baseline baseline = series.baseline();
        return baseline == null ? Stream.empty() : Stream.of(new Point("baseline", baseline.on(), baseline.value()));
    }

    private record Frame(LocalDate first, LocalDate last, ChartScale scale) {

        double x(LocalDate day) {
            double share = (double) ChronoUnit.DAYS.between(first, day) / ChronoUnit.DAYS.between(first, last);
            return round(LEFT + share * (RIGHT - LEFT));
        }

        double y(BigDecimal value) {
            return round(BOTTOM - scale.share(value) * (BOTTOM - TOP));
        }

        Mark mark(Point it) {
            return new Mark(it.kind(), x(it.day()), y(it.value()));
        }

        String line(List<Point> points) {
            return points.stream()
                    .map(it -> String.format(Locale.ROOT, "%s,%s", x(it.day()), y(it.value())))
                    .collect(Collectors.joining(" "));
        }

        private static double round(double position) {
            return Math.round(position * 10) / 10.0;
        }
    }
}
