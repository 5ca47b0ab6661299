package org.hito.creation.map;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hito.creation.map.MapContent.Connection;

/**
 * Routes the connections of a map, the shortest first. Then it takes up pairs that cross, and keeps their new paths if
 * those are better.
 */
final class Router {

    /** Divided by the number of connections, it limits the retries. In a crowded map they are slow and gain little. */
    private static final int EFFORT = 300;

    /** With more connections than this, a good path is enough, and the search does not insist on the best. */
    private static final int CROWDED = 24;

    private static final double HASTE = 1.7;

    private final Placement placement;
    private final RoutingGrid grid;
    private final PathSearch search;
    private final Map<Connection, int[]> paths = new LinkedHashMap<>();

    private Router(Placement placement, boolean crowded) {
        this.placement = placement;
        grid = new RoutingGrid(placement);
        search = new PathSearch(grid, crowded ? HASTE : 1);
    }

    /** Stops at the first connection for which the gutters have no room, and returns those that it has routed. */
    static List<Route> route(Placement placement, List<Connection> connections) {
        Router router = new Router(placement, connections.size() > CROWDED);
        for (Connection connection : connections.stream()
                .sorted(Comparator.comparingInt(router::span))
                .toList()) {
            Optional<int[]> path = router.find(connection);
            if (path.isEmpty()) {
                break;
            }
            router.lay(connection, path.get());
        }
        if (router.paths.size() == connections.size()) {
            router.untangle();
        }
        return connections.stream()
                .filter(router.paths::containsKey)
                .map(router::route)
                .toList();
    }

    private int span(Connection connection) {
        Area from = placement.areaOf(connection.from());
        Area to = placement.areaOf(connection.to());
        return Math.abs(from.x() + from.right() - to.x() - to.right())
                + Math.abs(from.y() + from.bottom() - to.y() - to.bottom());
    }

    private void untangle() {
        List<Connection> all = List.copyOf(paths.keySet());
        int retries = 0;
        for (int later = 1; later < all.size(); later++) {
            for (int earlier = 0; earlier < later && retries * all.size() < EFFORT; earlier++) {
                if (cross(path(all.get(later)), path(all.get(earlier)))) {
                    retry(all.get(later), all.get(earlier));
                    retries++;
                }
            }
        }
        for (Connection connection : all) {
            int[] old = path(connection);
            grid.release(old);
            lay(connection, find(connection).orElse(old));
        }
    }

    private static boolean cross(int[] one, int[] other) {
        int[] sorted = Arrays.stream(other).sorted().toArray();
        return Arrays.stream(one).anyMatch(node -> Arrays.binarySearch(sorted, node) >= 0);
    }

    private void retry(Connection first, Connection second) {
        int[] oldFirst = path(first);
        int[] oldSecond = path(second);
        int before = takeUp(first) + takeUp(second);
        lay(first, find(first).orElse(oldFirst));
        Optional<int[]> found = find(second);
        int after = found.map(it -> cost(second, it)).orElse(before) + takeUp(first);
        lay(first, after < before ? path(first) : oldFirst);
        lay(second, after < before ? found.orElseThrow() : oldSecond);
    }

    /** Removes a connection from the grid, and returns what it cost there. */
    private int takeUp(Connection connection) {
        grid.release(path(connection));
        return cost(connection, path(connection));
    }

    private void lay(Connection connection, int[] path) {
        paths.put(connection, path);
        grid.occupy(path);
    }

    private int cost(Connection connection, int[] path) {
        return search.cost(path, placement.areaOf(connection.from()), placement.areaOf(connection.to()));
    }

    private Optional<int[]> find(Connection connection) {
        return search.find(placement.areaOf(connection.from()), placement.areaOf(connection.to()));
    }

    private int[] path(Connection connection) {
        return Objects.requireNonNull(paths.get(connection));
    }

    private Route route(Connection connection) {
        int[] path = path(connection);
        return new Route(
                connection,
                IntStream.range(0, path.length)
                        .filter(i -> i == 0 || i == path.length - 1 || RoutingGrid.axes(path, i) == RoutingGrid.BOTH)
                        .mapToObj(i -> new Route.Corner(grid.x(path[i]), grid.y(path[i])))
                        .toList());
    }
}
