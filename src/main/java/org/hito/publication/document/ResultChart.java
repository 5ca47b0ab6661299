package org.hito.publication.document;

import java.awt.geom.Point2D;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.print.Block;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.Drawing.Label;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Lettering;
import org.hito.platform.print.Outline;
import org.hito.publication.page.PublicIndicator;
import org.hito.publication.page.PublicIndicator.Value;
import org.hito.publication.page.PublicIndicatorChart;
import org.hito.publication.page.PublicIndicatorChart.Dot;

/** The chart that the public page shows of an indicator, and the table of its values. */
record ResultChart(PublicIndicator indicator, DocumentText text) {

    private static final double WIDTH = 500;
    private static final double HEIGHT = 132;
    private static final double SCALE_X = 1.5;
    private static final Lettering AXIS = new Lettering(8, false);

    /** @param kind the last part of its message key */
    private record Point(String kind, Value value) {}

    List<Block> blocks() {
        List<Point> points = new ArrayList<>(List.of(new Point("baseline", indicator.baseline())));
        indicator.measured().forEach(it -> points.add(new Point("measured", it)));
        indicator.targets().forEach(it -> points.add(new Point("target", it)));
        List<Block> blocks = new ArrayList<>(
                List.of(new Block.Picture(draw(points.stream().map(Point::value).toList()))));
        blocks.addAll(new TableBuilder<>(text, points)
                .column("day", 1, it -> text.day(it.value().on()))
                .column("figure", 1, it -> text.get("column." + it.kind()))
                .numbers("value", 1, it -> Optional.of(measure(it.value().value())))
                .build());
        return blocks;
    }

    private Drawing draw(List<Value> values) {
        List<Dot> dots = indicator.picture().dots();
        List<Shape> shapes = new ArrayList<>();
        List<Label> labels = new ArrayList<>();
        List<BigDecimal> numbers = values.stream().map(Value::value).toList();
        List<Double> heights = dots.stream().map(Dot::y).toList();
        double top = Collections.min(heights);
        double bottom = Collections.max(heights);
        // Labels stand above and below the lines' area, so that no line crosses them.
        labels.add(new Label(0, y(top) - 6, measure(Collections.max(numbers)), AXIS, Ink.MUTED));
        if (bottom > top) {
            labels.add(new Label(0, y(bottom) + 13, measure(Collections.min(numbers)), AXIS, Ink.MUTED));
        }
        Stream.of(top, bottom).forEach(it -> shapes.add(Shape.filled(Outline.box(0, y(it), WIDTH, 0.5, 0), Ink.FAINT)));
        List<LocalDate> days = values.stream().map(Value::on).toList();
        String period = text.month(Collections.min(days)) + " – " + text.month(Collections.max(days));
        labels.add(new Label(WIDTH - AXIS.width(period), HEIGHT - 4, period, AXIS, Ink.MUTED));
        if (!indicator.targets().isEmpty()) {
            shapes.add(line(dots, true, Ink.MUTED, 0.75, 3));
        }
        shapes.add(line(dots, false, Ink.BRAND, 1.5, 0));
        for (Dot dot : dots) {
            shapes.add(Shape.filled(Outline.circle(x(dot), y(dot.y()), 2.5), isTarget(dot) ? Ink.MUTED : Ink.BRAND));
        }
        String description = text.get(
                "results.picture",
                indicator.name(),
                measure(indicator.baseline().value()),
                measure(indicator.last().value()));
        return new Drawing(WIDTH, HEIGHT, description, List.of(new Drawing.Group(shapes, labels)));
    }

    /** From the baseline through the targets, or through the measurements. */
    private static Shape line(List<Dot> dots, boolean targets, Ink ink, double weight, double dash) {
        List<Point2D.Double> points = Stream.concat(
                        dots.stream().filter(it -> it.kind().equals("baseline")),
                        dots.stream().filter(it -> isTarget(it) == targets))
                .map(it -> new Point2D.Double(x(it), y(it.y())))
                .distinct()
                .toList();
        return new Shape(Outline.line(points, 0), Ink.NONE, ink, weight, dash);
    }

    private static boolean isTarget(Dot dot) {
        return dot.kind().equals("target");
    }

    /** Stretches the 320 by 120 units of a {@link PublicIndicatorChart}. */
    private static double x(Dot dot) {
        return 10 + dot.x() * SCALE_X;
    }

    private static double y(double height) {
        return 5 + height;
    }

    private String measure(BigDecimal value) {
        return text.measure(value.stripTrailingZeros(), indicator.unit());
    }
}
