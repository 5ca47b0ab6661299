package org.hito.creation.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.hito.creation.map.MapContent.Component;
import org.hito.creation.map.MapContent.Level;
import org.hito.platform.print.Drawing.Group;
import org.hito.platform.print.Drawing.Label;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Outline;

/** Draws a component's box, with its name, quantity and quality. */
record CardPainter(MapState state, MapTexts texts) {

    static final double DOTS_WIDTH = 17;

    /** From the top of a line of text to its baseline, and from the baseline up to the middle of a digit. */
    private static final double BASELINE = 7.8;

    static final double MIDDLE = 2.9;

    private static final double DOT = 2.1;

    /** A missing component's quantity is the desired one, which today's map leaves out. */
    static boolean showsQuantity(Component component, MapState state) {
        Integer quantity = component.quantity();
        return quantity != null && (!component.missing() || (state == MapState.SHOULD_BE && quantity > 0));
    }

    static boolean showsQuality(Component component) {
        return component.quality() != Level.NONE && !component.missing();
    }

    /** Three dots, of which one is filled for a low quality and all for a high one. */
    static List<Shape> dots(Level quality, double x, double baseline, Ink ink) {
        int filled = List.of(Level.values()).indexOf(quality);
        return IntStream.range(0, 3)
                .mapToObj(i -> new Shape(
                        Outline.circle(x + DOT + i * (DOTS_WIDTH / 2 - DOT), baseline - MIDDLE, DOT),
                        i < filled ? ink : Ink.NONE,
                        ink,
                        0.6,
                        0))
                .toList();
    }

    Group paint(Card card) {
        Component component = card.component();
        Area area = card.area();
        BoxStyle style = BoxStyle.of(component, state);
        List<Shape> shapes = new ArrayList<>();
        shapes.add(style.shape(Outline.box(area.x(), area.y(), area.width(), area.height(), 4)));
        List<Label> labels = new ArrayList<>(name(card, style));
        boolean rated = showsQuality(component) || style == BoxStyle.TO_CREATE;
        boolean counted = showsQuantity(component, state);
        double right = area.right() - Card.PADDING;
        double middle = card.wide() ? area.y() + area.height() / 2.0 + MIDDLE : area.bottom() - Card.PADDING;
        double apart = card.wide() && rated && counted ? Card.LINE / 2 : 0;
        if (counted) {
            String quantity = texts.number(Objects.requireNonNull(component.quantity()));
            double x = card.wide() ? right - Card.STRONG.width(quantity) : area.x() + Card.PADDING;
            labels.add(new Label(x, middle - apart, quantity, Card.STRONG, style.facts));
        }
        if (style == BoxStyle.TO_CREATE) {
            String mark = texts.message("creation.map.box.TO_CREATE");
            labels.add(new Label(right - Card.STRONG.width(mark), middle + apart, mark, Card.STRONG, style.facts));
        } else if (rated) {
            shapes.addAll(dots(component.quality(), right - DOTS_WIDTH, middle + apart, style.facts));
        }
        return new Group(List.copyOf(shapes), List.copyOf(labels));
    }

    private static List<Label> name(Card card, BoxStyle style) {
        Area area = card.area();
        double top = area.y() + (card.wide() ? (area.height() - card.lines().size() * Card.LINE) / 2 : 4.5);
        return IntStream.range(0, card.lines().size())
                .mapToObj(i -> new Label(
                        area.x() + Card.PADDING,
                        top + BASELINE + i * Card.LINE,
                        card.lines().get(i),
                        Card.TEXT,
                        style.name))
                .toList();
    }
}
