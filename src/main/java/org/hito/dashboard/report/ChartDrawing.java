package org.hito.dashboard.report;

import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.hito.platform.community.Colour;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.DrawingPng;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Outline;
import org.hito.results.reading.IndicatorChart;

/** The lines and markers of an indicator's chart in a printed report. The template adds the labels. */
final class ChartDrawing {

    private static final double WIDTH = 240;
    private static final double HEIGHT = 90;

    /** The template aligns its labels with this margin. */
    private static final double MARGIN = 4.5;

    private ChartDrawing() {}

    static String dataUrl(IndicatorChart chart, Colour brand) {
        List<Shape> shapes = new ArrayList<>();
        chart.values()
                .forEach(it ->
                        shapes.add(line(Ink.FAINT, 0.3, 0, IndicatorChart.LEFT, it.y(), IndicatorChart.RIGHT, it.y())));
        chart.breaks()
                .forEach(it -> shapes.add(line(Ink.WARM, 0.75, 3, it, IndicatorChart.TOP, it, IndicatorChart.BOTTOM)));
        chart.planned().forEach(it -> shapes.add(line(Ink.MUTED, 0.75, 3, numbers(it))));
        chart.measured().forEach(it -> shapes.add(line(Ink.BRAND, 1.5, 0, numbers(it))));
        chart.marks().forEach(it -> shapes.add(marker(it.kind(), point(it.x(), it.y()))));
        Drawing drawing = new Drawing(WIDTH, HEIGHT, "", List.of(new Drawing.Group(shapes, List.of())), brand.hex());
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(DrawingPng.of(drawing));
    }

    private static double[] numbers(String svgPoints) {
        return Arrays.stream(svgPoints.split("[ ,]", -1))
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    private static Shape line(Ink ink, double weight, double dash, double... xy) {
        List<Point2D.Double> points = IntStream.range(0, xy.length / 2)
                .mapToObj(it -> point(xy[2 * it], xy[2 * it + 1]))
                .distinct()
                .toList();
        return new Shape(Outline.line(points, 0), Ink.NONE, ink, weight, dash);
    }

    private static Shape marker(String kind, Point2D.Double at) {
        return kind.equals("target")
                ? Shape.filled(
                        Outline.polygon(at.x, at.y - 3, at.x + 3, at.y, at.x, at.y + 3, at.x - 3, at.y), Ink.MUTED)
                : Shape.filled(Outline.circle(at.x, at.y, 2.25), Ink.BRAND);
    }

    private static Point2D.Double point(double x, double y) {
        return new Point2D.Double(
                MARGIN
                        + (x - IndicatorChart.LEFT)
                                / (IndicatorChart.RIGHT - IndicatorChart.LEFT)
                                * (WIDTH - 2 * MARGIN),
                MARGIN
                        + (y - IndicatorChart.TOP)
                                / (IndicatorChart.BOTTOM - IndicatorChart.TOP)
                                * (HEIGHT - 2 * MARGIN));
    }
}
