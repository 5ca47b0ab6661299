package org.hito.creation.map;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.creation.map.MapContent.Omission;
import org.hito.platform.print.PaperDrawing;
import org.springframework.util.ConcurrentReferenceHashMap;
import tools.jackson.databind.JsonNode;

/** The geometry of a map. It is the same in every language and in both states. */
record MapLayout(MapContent content, Placement placement, List<Route> routes) {

    /** The first fills the width of a page. Wider boxes make a tall map lower, so that it is scaled down less. */
    private static final List<Integer> BOX_WIDTHS = List.of(180, 216, 252, 300, 360);

    private static final int LEGEND_HEIGHT = 50;
    private static final int MOST_SLACK = 12;

    /** The JVM evicts these when memory is low. */
    private static final Map<MapContent, MapLayout> KNOWN = new ConcurrentReferenceHashMap<>();

    /** Returns nothing if the answers have no component that can be drawn. */
    static Optional<MapLayout> of(JsonNode answers) {
        MapContent content = MapReader.read(answers);
        if (content.components().isEmpty()) {
            return Optional.empty();
        }
        MapLayout layout = KNOWN.get(content);
        if (layout == null) {
            layout = arrange(content);
            KNOWN.put(content, layout);
        }
        return Optional.of(layout);
    }

    /** Widens the gutters until every connection has room. */
    private static MapLayout arrange(MapContent content) {
        int slack = Math.max(0, content.connections().size() - 12) / 12;
        while (true) {
            Spacing spacing = spacing(content, slack);
            ZoneOrder order = new ZoneOrder(content, Placement.supportColumns(content, spacing));
            Placement placement = Placement.of(content, order::of, spacing);
            List<Route> routes = Router.route(placement, content.connections());
            if (routes.size() == content.connections().size() || slack >= MOST_SLACK) {
                return new MapLayout(content, placement, routes);
            }
            slack += 1 + slack / 3;
        }
    }

    private static Spacing spacing(MapContent content, int slack) {
        return BOX_WIDTHS.stream()
                .map(it -> new Spacing(it, slack))
                .max(Comparator.comparingDouble(it -> {
                    Placement trial = Placement.of(content, content::in, it);
                    return PaperDrawing.scale(trial.width(), trial.height() + LEGEND_HEIGHT);
                }))
                .orElseThrow();
    }

    List<Omission> omissions() {
        Stream<Omission> unrouted = content.connections().stream()
                .filter(it ->
                        routes.stream().noneMatch(route -> route.connection().equals(it)))
                .map(it -> Omission.of(
                        "creation.map.undrawn.no-room",
                        it.from().name(),
                        it.to().name()));
        return Stream.concat(content.omissions().stream(), unrouted).toList();
    }
}
