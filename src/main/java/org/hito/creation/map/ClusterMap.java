package org.hito.creation.map;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The layout of the cluster map diagram: inputs on the left, outputs on the right, support below, and the connections
 * between them. All lengths are in drawing units.
 */
public record ClusterMap(int width, int height, List<Heading> headings, List<Box> boxes, List<Line> lines) {

    /** The form of the step that draws the map. */
    public static final String FORM = "map-cluster";

    /** A component's role in the cluster. */
    public enum Role {
        INPUT,
        OUTPUT,
        SUPPORT
    }

    public record Heading(Role role, int x, int y) {}

    /**
     * @param number its position in the list of components, from 1
     * @param planned it should exist but does not yet
     * @param low present to a low degree
     */
    public record Box(
            int number,
            Role role,
            String name,
            String title,
            int x,
            int y,
            int width,
            int height,
            boolean planned,
            boolean low) {}

    /**
     * @param number its position in the list of connections, from 1
     * @param from number of the box where it begins
     * @param strength {@code NONE} for a connection that should exist but does not
     */
    @Schema(name = "ClusterMapLine")
    public record Line(
            int number, int from, int to, int x1, int y1, int x2, int y2, String strength, boolean critical) {

        public boolean planned() {
            return strength.equals("NONE");
        }

        boolean joins(Box box) {
            return from == box.number() || to == box.number();
        }
    }

    /** The layout of a filled-in map, or null for an empty one. */
    public static @Nullable ClusterMap of(JsonNode answers) {
        return MapLayout.of(answers).map(ClusterMap::of).orElse(null);
    }

    private static ClusterMap of(MapLayout layout) {
        Placement placement = layout.placement();
        return new ClusterMap(
                placement.width(),
                placement.height(),
                placement.zones().stream().map(ClusterMap::heading).toList(),
                placement.cards().stream()
                        .map(ClusterMap::box)
                        .sorted(Comparator.comparing(Box::role).thenComparing(Box::number))
                        .toList(),
                layout.routes().stream().map(ClusterMap::line).toList());
    }

    private static Heading heading(Placement.Zone zone) {
        Area room = zone.heading();
        return new Heading(zone.role(), room.x() + room.width() / 2, room.y() + room.height() / 2);
    }

    private static Box box(Card card) {
        MapContent.Component component = card.component();
        Area area = card.area();
        return new Box(
                component.number(),
                component.role(),
                component.name(),
                component.name(),
                area.x(),
                area.y(),
                area.width(),
                area.height(),
                component.missing(),
                component.low());
    }

    private static Line line(Route route) {
        MapContent.Connection connection = route.connection();
        return new Line(
                connection.number(),
                connection.from().number(),
                connection.to().number(),
                route.start().x(),
                route.start().y(),
                route.end().x(),
                route.end().y(),
                connection.strength().name(),
                connection.critical());
    }
}
