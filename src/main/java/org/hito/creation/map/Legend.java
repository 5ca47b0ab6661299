package org.hito.creation.map;

import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.List;
import org.hito.creation.map.MapContent.Component;
import org.hito.creation.map.MapContent.Connection;
import org.hito.creation.map.MapContent.Level;
import org.hito.platform.print.Drawing.Group;
import org.hito.platform.print.Drawing.Label;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Outline;

/** Explains the symbols that occur in a map: one row for components and one for connections. */
final class Legend {

    private static final double LEFT = 18;
    private static final double ROW = 13;
    private static final double SYMBOL = 17;
    private static final double SYMBOL_GAP = 4;
    private static final double ENTRY_GAP = 10;

    private final MapState state;
    private final MapTexts texts;
    private final double width;
    private final double indent;
    private final List<Shape> shapes = new ArrayList<>();
    private final List<Label> labels = new ArrayList<>();
    private double x;
    private double baseline;

    Legend(MapLayout layout, MapState state, MapTexts texts) {
        this.state = state;
        this.texts = texts;
        width = layout.placement().width();
        baseline = layout.placement().height() + 3;
        indent = LEFT
                + ENTRY_GAP
                + Math.max(
                        Card.STRONG.width(texts.message("creation.map.components")),
                        Card.STRONG.width(texts.message("creation.map.joints")));
        explainComponents(layout.content().components());
        explainConnections(layout.routes().stream().map(Route::connection).toList());
    }

    Group group() {
        return new Group(List.copyOf(shapes), List.copyOf(labels));
    }

    double bottom() {
        return baseline + 5;
    }

    private void explainComponents(List<Component> components) {
        startRow("creation.map.components");
        for (BoxStyle style : BoxStyle.values()) {
            if (components.stream().anyMatch(it -> BoxStyle.of(it, state) == style)) {
                double left = entry(13, "creation.map.box." + style);
                shapes.add(style.shape(Outline.box(left, baseline - 7, 13, 8, 2)));
            }
        }
        components.stream()
                .filter(it -> CardPainter.showsQuantity(it, state))
                .findFirst()
                .ifPresent(it -> {
                    String sign = texts.message("creation.map.quantity.sign");
                    double left = entry(Card.STRONG.width(sign), "creation.map.quantity");
                    labels.add(new Label(left, baseline, sign, Card.STRONG, Ink.BRAND));
                });
        if (components.stream().anyMatch(CardPainter::showsQuality)) {
            double left = entry(CardPainter.DOTS_WIDTH, "creation.map.quality");
            shapes.addAll(CardPainter.dots(Level.MEDIUM, left, baseline, Ink.BRAND));
        }
    }

    private void explainConnections(List<Connection> connections) {
        if (connections.isEmpty()) {
            return;
        }
        startRow("creation.map.joints");
        for (ArrowStyle style : ArrowStyle.values()) {
            if (connections.stream().anyMatch(it -> ArrowStyle.of(it, state) == style)) {
                double left = entry(SYMBOL, "creation.map.arrow." + style);
                shapes.addAll(style.arrow(List.of(onRow(left), onRow(left + SYMBOL)), false));
            }
        }
        if (connections.stream().anyMatch(Connection::critical)) {
            shapes.add(ArrowStyle.LOW.diamond(onRow(entry(7, "creation.map.critical") + 3.5)));
        }
    }

    private Point2D onRow(double left) {
        return new Point2D.Double(left, baseline - CardPainter.MIDDLE);
    }

    private void startRow(String key) {
        baseline += ROW;
        labels.add(new Label(LEFT, baseline, texts.message(key), Card.STRONG, Ink.TEXT));
        x = indent;
    }

    /** Writes an entry's text, on a new line if necessary, and returns where its symbol starts. */
    private double entry(double symbol, String key) {
        String text = texts.message(key);
        double length = symbol + SYMBOL_GAP + Card.TEXT.width(text);
        if (x + length > width) {
            baseline += ROW;
            x = indent;
        }
        double left = x;
        labels.add(new Label(left + symbol + SYMBOL_GAP, baseline, text, Card.TEXT, Ink.MUTED));
        x += length + ENTRY_GAP;
        return left;
    }
}
