package org.hito.creation.map;

/**
 * The tracks on which connections run. A node carries at most one horizontal and one vertical line, so two connections
 * can cross but never share a segment. Next to a box, a line can only lead straight to or from it.
 *
 * <p>Nodes are numbered row by row. A path lists its nodes from the edge of one box to the edge of another.
 */
final class RoutingGrid {

    /** The distance between tracks, in points. Every box starts and ends on a track. */
    static final int PITCH = 6;

    static final int HORIZONTAL = 1;
    static final int VERTICAL = 2;
    static final int BOTH = HORIZONTAL | VERTICAL;

    static final int STEP = 10;
    static final int BEND = 70;
    private static final int CROSSING = 160;
    private static final int BESIDE_A_LINE = 5;
    private static final int ON_A_ZONE_EDGE = 25;

    private final int columns;

    /** For each node, the axes that boxes close, that lines use, and that run along the edge of a zone. */
    private final int[] closed;

    private final int[] used;
    private final int[] edges;

    RoutingGrid(Placement placement) {
        columns = placement.width() / PITCH + 1;
        int size = columns * (placement.height() / PITCH + 1);
        closed = new int[size];
        used = new int[size];
        edges = new int[size];
        markSides(closed, new Area(0, 0, placement.width(), placement.height()), BOTH, BOTH);
        mark(closed, new Area(0, 0, placement.width(), Placement.HEADING), BOTH);
        for (Placement.Zone zone : placement.zones()) {
            markSides(edges, zone.area(), HORIZONTAL, VERTICAL);
            mark(closed, zone.heading(), BOTH);
        }
        for (Card card : placement.cards()) {
            Area box = card.area();
            mark(closed, box, BOTH);
            Area ring = new Area(box.x() - PITCH, box.y() - PITCH, box.width() + 2 * PITCH, box.height() + 2 * PITCH);
            markSides(closed, ring, HORIZONTAL, VERTICAL);
        }
    }

    static int roundUp(double length) {
        return (int) Math.ceil(length / PITCH) * PITCH;
    }

    static int roundDown(int length) {
        return length / PITCH * PITCH;
    }

    int size() {
        return closed.length;
    }

    int columns() {
        return columns;
    }

    int node(int x, int y) {
        return y / PITCH * columns + x / PITCH;
    }

    int x(int node) {
        return node % columns * PITCH;
    }

    int y(int node) {
        return node / columns * PITCH;
    }

    boolean isFree(int node, int axes) {
        return ((closed[node] | used[node]) & axes) == 0;
    }

    /** What it costs to pass a free node along one axis, or to turn there along both. */
    int cost(int node, int axes) {
        int cost = STEP + (axes == BOTH ? BEND : 0) + (used[node] == 0 ? 0 : CROSSING);
        int neighbours = ((used[node - columns] | used[node + columns]) & HORIZONTAL)
                | ((used[node - 1] | used[node + 1]) & VERTICAL);
        return cost + ((neighbours & axes) == 0 ? 0 : BESIDE_A_LINE) + ((edges[node] & axes) == 0 ? 0 : ON_A_ZONE_EDGE);
    }

    /** Whether a line ends on the neighbouring port, where two arrowheads would touch. */
    boolean isCrowded(int port, int axis) {
        int side = axis == HORIZONTAL ? columns : 1;
        return (used[port - side] | used[port + side]) != 0;
    }

    void occupy(int[] path) {
        for (int i = 0; i < path.length; i++) {
            used[path[i]] |= axes(path, i);
        }
    }

    void release(int[] path) {
        for (int i = 0; i < path.length; i++) {
            used[path[i]] &= ~axes(path, i);
        }
    }

    /** The axes along which a path touches one of its nodes. */
    static int axes(int[] path, int index) {
        return (index == 0 ? 0 : axis(path[index] - path[index - 1]))
                | (index == path.length - 1 ? 0 : axis(path[index + 1] - path[index]));
    }

    /** @param step the difference between two neighbouring nodes */
    static int axis(int step) {
        return Math.abs(step) == 1 ? HORIZONTAL : VERTICAL;
    }

    private void markSides(int[] marks, Area area, int topAndBottom, int leftAndRight) {
        mark(marks, new Area(area.x(), area.y(), area.width(), 0), topAndBottom);
        mark(marks, new Area(area.x(), area.bottom(), area.width(), 0), topAndBottom);
        mark(marks, new Area(area.x(), area.y(), 0, area.height()), leftAndRight);
        mark(marks, new Area(area.right(), area.y(), 0, area.height()), leftAndRight);
    }

    private void mark(int[] marks, Area area, int axes) {
        for (int y = area.y(); y <= area.bottom(); y += PITCH) {
            for (int x = area.x(); x <= area.right(); x += PITCH) {
                marks[node(x, y)] |= axes;
            }
        }
    }
}
