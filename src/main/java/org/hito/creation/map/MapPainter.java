package org.hito.creation.map;

import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.Drawing.Group;
import org.hito.platform.print.Drawing.Label;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Lettering;
import org.hito.platform.print.Outline;
import org.jspecify.annotations.Nullable;

/**
 * Turns a layout into the drawing of one state.
 *
 * @param titled whether the drawing names its state
 */
record MapPainter(MapLayout layout, MapState state, MapTexts texts, boolean titled) {

    private static final Lettering HEADING = new Lettering(10.5, true);
    private static final double HEADING_BASELINE = 16;

    Drawing paint(@Nullable MapFocus focus) {
        List<Group> groups = new ArrayList<>();
        if (titled) {
            groups.add(title());
        }
        layout.placement().zones().forEach(it -> groups.add(zone(it)));
        layout.routes().stream()
                .sorted(Comparator.comparing(it -> !it.connection().missing()))
                .forEach(it -> groups.add(focus == null ? arrow(it) : focus.connection(arrow(it), it.connection())));
        for (Card card : layout.placement().cards()) {
            Group box = new CardPainter(state, texts).paint(card);
            groups.add(focus == null ? box : focus.component(box, card.component(), layout.content()));
        }
        Legend legend = new Legend(layout, state, texts);
        groups.add(legend.group());
        return new Drawing(layout.placement().width(), legend.bottom(), description(), List.copyOf(groups));
    }

    /** Names the state between the two upper zones, so that a downloaded file explains itself. */
    private Group title() {
        String title = texts.message("creation.map.view." + state);
        double x = (layout.placement().width() - Card.STRONG.width(title)) / 2;
        Ink ink = state == MapState.AS_IS ? Ink.MUTED : Ink.WARM;
        return new Group(List.of(), List.of(new Label(x, HEADING_BASELINE, title, Card.STRONG, ink)));
    }

    private Group zone(Placement.Zone zone) {
        Area area = zone.area();
        String heading = texts.message("creation.map." + zone.role());
        return new Group(
                List.of(Shape.filled(Outline.box(area.x(), area.y(), area.width(), area.height(), 7), Ink.PANEL)),
                List.of(new Label(area.x() + zone.indent(), area.y() + HEADING_BASELINE, heading, HEADING, Ink.BRAND)));
    }

    private Group arrow(Route route) {
        List<Point2D> points = route.corners().stream()
                .<Point2D>map(it -> new Point2D.Double(it.x(), it.y()))
                .toList();
        ArrowStyle style = ArrowStyle.of(route.connection(), state);
        return new Group(style.arrow(points, route.connection().critical()), List.of());
    }

    private String description() {
        MapContent content = layout.content();
        return texts.message(
                "creation.map.description",
                texts.message("creation.map.view." + state),
                content.components().size(),
                content.components().stream()
                        .filter(MapContent.Component::missing)
                        .count(),
                content.connections().size(),
                content.connections().stream()
                        .filter(MapContent.Connection::missing)
                        .count());
    }
}
