package org.hito.creation.map;

import static org.hito.creation.map.RoutingGrid.PITCH;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/** Finds the cheapest free path between two boxes with A*. A state is a node with the direction in which it was entered. */
final class PathSearch {

    private static final int DIRECTIONS = 4;
    private static final int NO_STATE = -1;
    private static final int OFF_CENTRE = 110;
    private static final int CROWDED_PORT = 40;

    private final RoutingGrid grid;
    private final double haste;

    /** Right, down, left and up, as differences between nodes. */
    private final int[] steps;

    private final int[] costs;
    private final int[] previous;

    private final boolean[] expanded;
    private final StateQueue open = new StateQueue();

    /** @param haste 1 finds the cheapest path; a higher weight of the remaining distance finds a good one sooner */
    PathSearch(RoutingGrid grid, double haste) {
        this.haste = haste;
        this.grid = grid;
        steps = new int[] {1, grid.columns(), -1, -grid.columns()};
        costs = new int[grid.size() * DIRECTIONS];
        previous = new int[costs.length];
        expanded = new boolean[costs.length];
    }

    Optional<int[]> find(Area from, Area to) {
        Arrays.fill(costs, Integer.MAX_VALUE);
        Arrays.fill(expanded, false);
        open.clear();
        for (int x = from.x() + PITCH; x < from.right(); x += PITCH) {
            start(grid.node(x, from.bottom()), 1, from, to);
            start(grid.node(x, from.y()), 3, from, to);
        }
        for (int y = from.y() + PITCH; y < from.bottom(); y += PITCH) {
            start(grid.node(from.right(), y), 0, from, to);
            start(grid.node(from.x(), y), 2, from, to);
        }
        while (!open.isEmpty()) {
            int state = open.remove();
            if (!grid.isFree(state / DIRECTIONS, RoutingGrid.axis(steps[state % DIRECTIONS]))) {
                // Only a port of the second box is entered although it is closed.
                return Optional.of(path(state));
            }
            if (!expanded[state]) {
                expanded[state] = true;
                expand(state, to);
            }
        }
        return Optional.empty();
    }

    /** The cost of a path that is not on the grid, given those that are. */
    int cost(int[] path, Area from, Area to) {
        int last = path.length - 1;
        int cost = portCost(path[0], RoutingGrid.axes(path, 0), from)
                + portCost(path[last], RoutingGrid.axes(path, last), to);
        for (int i = 1; i < last; i++) {
            cost += grid.cost(path[i], RoutingGrid.axes(path, i));
        }
        return cost;
    }

    private void start(int port, int direction, Area from, Area to) {
        int axis = RoutingGrid.axis(steps[direction]);
        if (grid.isFree(port + steps[direction], axis)) {
            reach((port + steps[direction]) * DIRECTIONS + direction, NO_STATE, portCost(port, axis, from), to);
        }
    }

    private void expand(int state, Area to) {
        int node = state / DIRECTIONS;
        int entered = state % DIRECTIONS;
        for (int direction = 0; direction < DIRECTIONS; direction++) {
            int axis = RoutingGrid.axis(steps[direction]);
            int axes = axis | RoutingGrid.axis(steps[entered]);
            if (steps[direction] == -steps[entered] || !grid.isFree(node, axes)) {
                continue;
            }
            int next = node + steps[direction];
            int cost = costs[state] + grid.cost(node, axes);
            if (grid.isFree(next, axis)) {
                reach(next * DIRECTIONS + direction, state, cost, to);
            } else if (isPort(next, to)) {
                reach(next * DIRECTIONS + direction, state, cost + portCost(next, axis, to), to);
            }
        }
    }

    private void reach(int state, int before, int cost, Area to) {
        if (cost < costs[state] && !expanded[state]) {
            costs[state] = cost;
            previous[state] = before;
            open.add(state, cost + (int) (haste * distance(state / DIRECTIONS, to)));
        }
    }

    /** Any node on the edge of a box, except its corners. */
    private boolean isPort(int node, Area box) {
        int x = grid.x(node);
        int y = grid.y(node);
        return distance(node, box) == 0 && (x == box.x() || x == box.right()) != (y == box.y() || y == box.bottom());
    }

    /** Prefers the middle of a side. */
    private int portCost(int port, int axis, Area box) {
        double share = axis == RoutingGrid.HORIZONTAL
                ? (grid.y(port) - box.y()) / (double) box.height()
                : (grid.x(port) - box.x()) / (double) box.width();
        return (int) Math.ceil(Math.pow(2 * share - 1, 2) * OFF_CENTRE)
                + (grid.isCrowded(port, axis) ? CROWDED_PORT : 0);
    }

    /** A lower bound of the cost from a node to a box. */
    private int distance(int node, Area box) {
        int across = Math.max(0, Math.max(box.x() - grid.x(node), grid.x(node) - box.right()));
        int down = Math.max(0, Math.max(box.y() - grid.y(node), grid.y(node) - box.bottom()));
        return (across + down) / PITCH * RoutingGrid.STEP + (across > 0 && down > 0 ? RoutingGrid.BEND : 0);
    }

    private int[] path(int end) {
        Deque<Integer> nodes = new ArrayDeque<>();
        int first = end;
        for (int state = end; state != NO_STATE; state = previous[state]) {
            nodes.addFirst(state / DIRECTIONS);
            first = state;
        }
        nodes.addFirst(first / DIRECTIONS - steps[first % DIRECTIONS]);
        return nodes.stream().mapToInt(Integer::intValue).toArray();
    }
}
