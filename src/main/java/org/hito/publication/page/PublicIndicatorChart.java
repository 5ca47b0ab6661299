package org.hito.publication.page;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.publication.page.PublicIndicator.Value;

/**
 * The coordinates of an indicator's line chart, 320 by 120, with dates on the x axis and values on the y axis.
 *
 * @param measured the points of the line from the baseline through the measurements
 * @param aimed the points of the line from the baseline through the targets
 */
public record PublicIndicatorChart(String measured, String aimed, List<Dot> dots) {

    private static final double LEFT = 8;
    private static final double RIGHT = 312;
    private static final double TOP = 10;
    private static final double BOTTOM = 110;

    /** @param kind baseline, measured, last or target */
    public record Dot(String kind, double x, double y) {}

    static PublicIndicatorChart of(PublicIndicator it) {
        List<Value> measured = joined(it.baseline(), it.measured());
        List<Value> aimed = joined(it.baseline(), it.targets());
        Frame frame =
                Frame.around(Stream.of(measured, aimed).flatMap(List::stream).toList());
        List<Dot> dots = new ArrayList<>();
        it.targets().forEach(one -> dots.add(frame.dot("target", one)));
        dots.add(frame.dot("baseline", it.baseline()));
        it.measured().forEach(one -> dots.add(frame.dot(one.equals(it.last()) ? "last" : "measured", one)));
        return new PublicIndicatorChart(frame.line(measured), frame.line(aimed), dots);
    }

    private static List<Value> joined(Value first, List<Value> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private record Frame(LocalDate first, long days, BigDecimal lowest, double height) {

        static Frame around(List<Value> all) {
            LocalDate first =
                    all.stream().map(Value::on).min(Comparator.naturalOrder()).orElseThrow();
            LocalDate last =
                    all.stream().map(Value::on).max(Comparator.naturalOrder()).orElseThrow();
            BigDecimal lowest = all.stream()
                    .map(Value::value)
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            BigDecimal highest = all.stream()
                    .map(Value::value)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            return new Frame(
                    first,
                    ChronoUnit.DAYS.between(first, last),
                    lowest,
                    highest.subtract(lowest).doubleValue());
        }

        Dot dot(String kind, Value it) {
            return new Dot(kind, x(it), y(it));
        }

        String line(List<Value> values) {
            return values.stream()
                    .map(it -> String.format(Locale.ROOT, "%s,%s", x(it), y(it)))
                    .collect(Collectors.joining(" "));
        }

        private double x(Value it) {
            return round(LEFT + (RIGHT - LEFT) * share(ChronoUnit.DAYS.between(first, it.on()), days));
        }

        private double y(Value it) {
            return round(
                    BOTTOM - (BOTTOM - TOP) * share(it.value().subtract(lowest).doubleValue(), height));
        }

        /** If all values are equal, the point is centred. */
        private static double share(double part, double whole) {
            return whole == 0 ? 0.5 : part / whole;
        }

        private static double round(double position) {
            return Math.round(position * 10) / 10.0;
        }
    }
}
