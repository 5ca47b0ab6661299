package org.hito.creation.map;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.hito.creation.map.ClusterMap.Role;
import org.hito.creation.map.MapContent.Component;
import org.hito.creation.map.MapContent.Connection;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.Drawing.Group;
import org.hito.platform.print.Drawing.Label;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Outline;

/**
 * Draws the desired map for a projector, where the full one would be unreadable: three columns, with the outputs in the
 * middle. A column shows what fits, the missing components first, and the legend says how much that is.
 */
final class SlideMapPainter {

    private static final List<Role> COLUMNS = List.of(Role.INPUT, Role.OUTPUT, Role.SUPPORT);
    private static final double WIDTH = 400;
    private static final double HEIGHT = 166;
    private static final double COLUMN = 116;
    private static final double PITCH = (WIDTH - COLUMN - 2) / 2;
    private static final double TOP = 14;
    private static final double BOTTOM = 152;
    private static final double PADDING = 4;
    private static final double GAP = 3;

    private final MapContent content;
    private final MapTexts texts;
    private final Map<Component, Rectangle2D> placed = new HashMap<>();
    private final List<Shape> shapes = new ArrayList<>();
    private final List<Label> labels = new ArrayList<>();

    SlideMapPainter(MapContent content, MapTexts texts) {
        this.content = content;
        this.texts = texts;
    }

    Drawing paint() {
        COLUMNS.forEach(this::column);
        List<Connection> drawn = content.connections().stream()
                .filter(it -> placed.containsKey(it.from()) && placed.containsKey(it.to()))
                .filter(it -> (it.from().role() == Role.OUTPUT) != (it.to().role() == Role.OUTPUT))
                .toList();
        drawn.forEach(this::arrow);
        legend(drawn.size());
        String names = content.components().stream()
                .filter(placed::containsKey)
                .map(it -> "%s (%s, %s)"
                        .formatted(
                                it.name(),
                                texts.message("creation.map." + it.role()),
                                texts.message("creation.map.box." + style(it))))
                .collect(Collectors.joining("; "));
        return new Drawing(WIDTH, HEIGHT, names, List.of(new Group(shapes, labels)));
    }

    private void column(Role role) {
        double x = 1 + COLUMNS.indexOf(role) * PITCH;
        labels.add(new Label(x, TOP - 5, texts.message("creation.map." + role), Card.STRONG, Ink.MUTED));
        List<Component> shown = new ArrayList<>();
        double free = BOTTOM - TOP + GAP;
        for (Component component : content.in(role).stream()
                .sorted(Comparator.comparing(it -> !it.missing()))
                .toList()) {
            if (height(component) + GAP <= free) {
                shown.add(component);
                free -= height(component) + GAP;
            }
        }
        double y = TOP;
        for (Component component : shown) {
            Rectangle2D box =
                    new Rectangle2D.Double(x, y, COLUMN, height(component) + Math.min(free / shown.size(), 14));
            card(component, box);
            y = box.getMaxY() + GAP;
        }
    }

    private void card(Component component, Rectangle2D box) {
        placed.put(component, box);
        BoxStyle style = style(component);
        shapes.add(style.shape(Outline.box(box.getX(), box.getY(), box.getWidth(), box.getHeight(), 3)));
        List<String> lines = lines(component);
        double baseline = box.getCenterY() - (lines.size() - 1) * Card.LINE / 2 + CardPainter.MIDDLE;
        for (String line : lines) {
            labels.add(new Label(box.getX() + PADDING, baseline, line, Card.TEXT, style.name));
            baseline += Card.LINE;
        }
    }

    private void arrow(Connection connection) {
        Rectangle2D from = Objects.requireNonNull(placed.get(connection.from()));
        Rectangle2D to = Objects.requireNonNull(placed.get(connection.to()));
        shapes.addAll(
                ArrowStyle.of(connection, MapState.SHOULD_BE).arrow(List.of(port(from, to), port(to, from)), false));
    }

    /** On the side that faces the other box, and a little towards it, so that arrows do not share a point. */
    private static Point2D port(Rectangle2D box, Rectangle2D other) {
        double lean = (other.getCenterY() - box.getCenterY()) / (BOTTOM - TOP) * box.getHeight() / 2;
        return new Point2D.Double(box.getX() < other.getX() ? box.getMaxX() : box.getX(), box.getCenterY() + lean);
    }

    private void legend(int connections) {
        double x = 1;
        double baseline = HEIGHT - 2;
        for (BoxStyle style : List.of(BoxStyle.HIGH, BoxStyle.LOW, BoxStyle.TO_CREATE)) {
            shapes.add(style.shape(Outline.box(x, baseline - 6.5, 10, 7, 1.5)));
            Label label = new Label(x + 13, baseline, texts.message("creation.map.box." + style), Card.TEXT, Ink.MUTED);
            labels.add(label);
            x = label.x() + label.width() + 7;
        }
        if (placed.size() < content.components().size()
                || connections < content.connections().size()) {
            String part = texts.message(
                    "creation.map.part",
                    placed.size(),
                    content.components().size(),
                    connections,
                    content.connections().size());
            labels.add(new Label(WIDTH - 1 - Card.TEXT.width(part), baseline, part, Card.TEXT, Ink.MUTED));
        }
    }

    private static BoxStyle style(Component component) {
        return BoxStyle.of(component, MapState.SHOULD_BE);
    }

    private static List<String> lines(Component component) {
        return Card.TEXT.wrap(component.name(), COLUMN - 2 * PADDING, 2);
    }

    private static double height(Component component) {
        return lines(component).size() * Card.LINE + PADDING;
    }
}
