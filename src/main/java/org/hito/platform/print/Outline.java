package org.hito.platform.print;

import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.awt.geom.PathIterator;
import java.awt.geom.Point2D;
import java.awt.geom.RoundRectangle2D;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The geometry of a shape, as an immutable path. */
public record Outline(List<Step> steps) {

    /** The SVG command and the number of coordinates for each segment type of {@link PathIterator}. */
    private static final String COMMANDS = "MLQCZ";

    private static final int[] COORDINATES = {2, 2, 4, 6, 0};

    /** A command of an SVG path, with absolute coordinates. */
    public record Step(char command, List<Double> values) {}

    public static Outline box(double x, double y, double width, double height, double radius) {
        return of(new RoundRectangle2D.Double(x, y, width, height, 2 * radius, 2 * radius));
    }

    public static Outline circle(double x, double y, double radius) {
        return of(new java.awt.geom.Ellipse2D.Double(x - radius, y - radius, 2 * radius, 2 * radius));
    }

    /** @param corners x and y of each corner in turn */
    public static Outline polygon(double... corners) {
        Path2D path = new Path2D.Double();
        path.moveTo(corners[0], corners[1]);
        for (int i = 2; i < corners.length; i += 2) {
            path.lineTo(corners[i], corners[i + 1]);
        }
        path.closePath();
        return of(path);
    }

    /** An open line through the points, with rounded corners. */
    public static Outline line(List<? extends Point2D> points, double radius) {
        Path2D path = new Path2D.Double();
        path.moveTo(points.get(0).getX(), points.get(0).getY());
        for (int i = 1; i < points.size() - 1; i++) {
            Point2D corner = points.get(i);
            Point2D before = points.get(i - 1);
            Point2D after = points.get(i + 1);
            double reach = Math.min(radius, Math.min(corner.distance(before), corner.distance(after)) / 2);
            Point2D start = towards(corner, before, reach);
            Point2D end = towards(corner, after, reach);
            path.lineTo(start.getX(), start.getY());
            path.quadTo(corner.getX(), corner.getY(), end.getX(), end.getY());
        }
        Point2D last = points.getLast();
        path.lineTo(last.getX(), last.getY());
        return of(path);
    }

    /** The point at a distance from one point, in the direction of another. */
    public static Point2D towards(Point2D from, Point2D to, double distance) {
        double share = distance / from.distance(to);
        return new Point2D.Double(
                from.getX() + (to.getX() - from.getX()) * share, from.getY() + (to.getY() - from.getY()) * share);
    }

    static Outline of(java.awt.Shape shape) {
        List<Step> steps = new ArrayList<>();
        double[] values = new double[6];
        for (PathIterator at = shape.getPathIterator(null); !at.isDone(); at.next()) {
            int type = at.currentSegment(values);
            steps.add(new Step(
                    COMMANDS.charAt(type),
                    Arrays.stream(values, 0, COORDINATES[type]).boxed().toList()));
        }
        return new Outline(List.copyOf(steps));
    }

    Outline scaled(double factor) {
        return of(path().createTransformedShape(AffineTransform.getScaleInstance(factor, factor)));
    }

    /** The {@code d} attribute of an SVG path. */
    public String data() {
        return steps.stream()
                .map(it ->
                        it.command() + it.values().stream().map(Outline::number).collect(Collectors.joining(" ")))
                .collect(Collectors.joining());
    }

    Path2D path() {
        Path2D path = new Path2D.Double();
        for (Step step : steps) {
            List<Double> at = step.values();
            switch (step.command()) {
                case 'M' -> path.moveTo(at.get(0), at.get(1));
                case 'L' -> path.lineTo(at.get(0), at.get(1));
                case 'Q' -> path.quadTo(at.get(0), at.get(1), at.get(2), at.get(3));
                case 'C' -> path.curveTo(at.get(0), at.get(1), at.get(2), at.get(3), at.get(4), at.get(5));
                default -> path.closePath();
            }
        }
        return path;
    }

    /** Writes a length with at most two decimals, in any locale. */
    static String number(double value) {
        return BigDecimal.valueOf(Math.round(value * 100), 2)
                .stripTrailingZeros()
                .toPlainString();
    }
}
