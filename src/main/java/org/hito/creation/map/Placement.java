package org.hito.creation.map;

import static org.hito.creation.map.RoutingGrid.PITCH;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.hito.creation.map.ClusterMap.Role;
import org.hito.creation.map.MapContent.Component;

/** Where the zones and boxes of a map are: inputs on the left, outputs on the right, and support in a band below. */
record Placement(int width, int height, List<Zone> zones, List<Card> cards) {

    /** The height of a zone's heading. */
    static final int HEADING = 4 * PITCH;

    private static final int INSET = 2 * PITCH;
    private static final int NARROWEST = 13 * PITCH;
    private static final int MOST_LINES = 5;

    /** A zone's panel. */
    record Zone(Role role, Area area, int indent) {

        /** The room that connections leave for the heading, in either language. */
        Area heading() {
            return role == Role.SUPPORT
                    ? new Area(area.x(), area.y() + PITCH, indent + 16 * PITCH, 2 * PITCH)
                    : new Area(area.x(), area.y(), area.width(), HEADING);
        }
    }

    /** The number of support services in a row: as many as leave their names readable, in rows of equal length. */
    static int supportColumns(MapContent content, Spacing spacing) {
        List<Component> services = content.in(Role.SUPPORT);
        for (int rows = 1; rows < services.size(); rows++) {
            int columns = (services.size() + rows - 1) / rows;
            int width = spacing.supportWidth(columns, rows > 1);
            if (columns <= 2 || (width >= NARROWEST && (width >= 2 * NARROWEST - INSET || readable(services, width)))) {
                return columns;
            }
        }
        return 1;
    }

    private static boolean readable(List<Component> services, int width) {
        return services.stream()
                .map(it -> Card.sized(it, width))
                .noneMatch(it -> it.lines().size() > MOST_LINES || it.breaksAWord());
    }

    /** @param order gives the components of a zone */
    static Placement of(MapContent content, Function<Role, List<Component>> order, Spacing spacing) {
        List<Card> inputs = sized(content, order.apply(Role.INPUT), spacing);
        List<Card> outputs = sized(content, order.apply(Role.OUTPUT), spacing);
        int tallest = Math.max(height(inputs, spacing.gap()), height(outputs, spacing.gap()));
        int panel = spacing.margin() + spacing.boxWidth() + INSET;
        int bottom = HEADING + tallest + INSET;
        List<Zone> zones = new ArrayList<>();
        zones.add(new Zone(Role.INPUT, new Area(0, 0, panel, bottom), spacing.margin()));
        zones.add(new Zone(Role.OUTPUT, new Area(spacing.width() - panel, 0, panel, bottom), INSET));
        List<Card> cards = new ArrayList<>(column(inputs, spacing.margin(), tallest, spacing));
        cards.addAll(column(outputs, spacing.width() - panel + INSET, tallest, spacing));
        if (!content.in(Role.SUPPORT).isEmpty()) {
            int top = bottom + (1 + spacing.slack()) * PITCH;
            List<Card> band = band(content, order.apply(Role.SUPPORT), top + HEADING + INSET, spacing);
            bottom = band.getLast().area().bottom() + INSET + spacing.slack() * PITCH;
            zones.add(new Zone(Role.SUPPORT, new Area(0, top, spacing.width(), bottom - top), spacing.margin()));
            cards.addAll(band);
        }
        return new Placement(spacing.width(), bottom, List.copyOf(zones), List.copyOf(cards));
    }

    private static List<Card> sized(MapContent content, List<Component> components, Spacing spacing) {
        return components.stream()
                .map(it -> Card.sized(it, spacing.boxWidth()))
                .map(it -> it.at(
                        0, 0, Math.max(it.area().height(), spacing.heightFor(content.connectionsOf(it.component())))))
                .toList();
    }

    private static int height(List<Card> column, int gap) {
        return column.stream().mapToInt(it -> it.area().height()).sum() + Math.max(0, column.size() - 1) * gap;
    }

    /** The shorter column is spread out a little, and centred. */
    private static List<Card> column(List<Card> cards, int x, int room, Spacing spacing) {
        int spare = (room - height(cards, spacing.gap())) / Math.max(1, cards.size() - 1);
        int gap = spacing.gap() + Math.min(3 * PITCH, RoutingGrid.roundDown(spare));
        int y = HEADING + RoutingGrid.roundDown((room - height(cards, gap)) / 2);
        List<Card> placed = new ArrayList<>();
        for (Card card : cards) {
            placed.add(card.at(x, y, card.area().height()));
            y += card.area().height() + gap;
        }
        return placed;
    }

    private static List<Card> band(MapContent content, List<Component> services, int top, Spacing spacing) {
        int columns = supportColumns(content, spacing);
        boolean severalRows = services.size() > columns;
        int width = spacing.supportWidth(columns, severalRows);
        int gap = spacing.supportGap(severalRows);
        int left = RoutingGrid.roundDown((spacing.width() - columns * (width + gap) + gap) / 2);
        List<Card> placed = new ArrayList<>();
        int y = top;
        for (int first = 0; first < services.size(); first += columns) {
            List<Card> row = services.subList(first, Math.min(services.size(), first + columns)).stream()
                    .map(it -> Card.sized(it, width))
                    .toList();
            int height = row.stream().mapToInt(it -> it.area().height()).max().orElseThrow();
            for (int i = 0; i < row.size(); i++) {
                placed.add(row.get(i).at(left + i * (width + gap), y, height));
            }
            y += height + gap;
        }
        return placed;
    }

    Area areaOf(Component component) {
        return cards.stream()
                .filter(it -> it.component().number() == component.number())
                .findFirst()
                .orElseThrow()
                .area();
    }
}
