package org.hito.creation.map;

import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.List;
import org.hito.creation.map.MapContent.Connection;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Outline;

/** How a connection looks. Its thickness is its strength, and a missing one is dashed. */
enum ArrowStyle {
    HIGH(Ink.MUTED, 2.4, 0),
    MEDIUM(Ink.MUTED, 1.4, 0),
    LOW(Ink.MUTED, 0.6, 0),
    ABSENT(Ink.QUIET, 0.6, 1.6),
    TO_CREATE(Ink.WARM, 1.3, 3.2);

    private static final double CORNER = 5;
    private static final double DIAMOND = 3.3;

    /** Between an arrow's tip and its box. */
    private static final double CLEARANCE = 0.8;

    private final Ink ink;
    private final double weight;
    private final double dash;

    ArrowStyle(Ink ink, double weight, double dash) {
        this.ink = ink;
        this.weight = weight;
        this.dash = dash;
    }

    static ArrowStyle of(Connection connection, MapState state) {
        if (connection.missing()) {
            return state == MapState.AS_IS ? ABSENT : TO_CREATE;
        }
        return switch (connection.strength()) {
            case HIGH -> HIGH;
            case MEDIUM -> MEDIUM;
            case LOW, NONE -> LOW;
        };
    }

    /** A critical connection starts with a diamond, where no other line can be. */
    List<Shape> arrow(List<Point2D> points, boolean critical) {
        int last = points.size() - 1;
        Point2D tip = Outline.towards(points.get(last), points.get(last - 1), CLEARANCE);
        double length = 4.4 + weight * 0.6;
        List<Point2D> shaft = new ArrayList<>(points);
        shaft.set(last, Outline.towards(tip, points.get(last - 1), length - 0.3));
        List<Shape> shapes = new ArrayList<>();
        shapes.add(new Shape(Outline.line(shaft, CORNER), Ink.NONE, ink, weight, dash));
        shapes.add(head(tip, Outline.towards(tip, points.get(last - 1), length)));
        if (critical) {
            shapes.add(diamond(Outline.towards(points.get(0), points.get(1), DIAMOND + 2)));
        }
        return shapes;
    }

    Shape diamond(Point2D centre) {
        double x = centre.getX();
        double y = centre.getY();
        Outline outline = Outline.polygon(x - DIAMOND, y, x, y - DIAMOND, x + DIAMOND, y, x, y + DIAMOND);
        return Shape.filled(outline, ink == Ink.MUTED ? Ink.TEXT : ink);
    }

    private Shape head(Point2D tip, Point2D base) {
        double across = (base.getY() - tip.getY()) * 0.52;
        double down = (tip.getX() - base.getX()) * 0.52;
        return Shape.filled(
                Outline.polygon(
                        tip.getX(),
                        tip.getY(),
                        base.getX() + across,
                        base.getY() + down,
                        base.getX() - across,
                        base.getY() - down),
                ink);
    }
}
