package org.hito.creation.map;

import static org.hito.creation.map.RoutingGrid.PITCH;

/**
 * The horizontal measures and gutters of a map, in points.
 *
 * @param boxWidth of an input or an output
 * @param slack extra tracks in each gutter, for a map with many connections
 */
record Spacing(int boxWidth, int slack) {

    /** Between a zone's outer edge and its boxes. */
    int margin() {
        return (3 + slack) * PITCH;
    }

    /** Between the inputs' boxes and the outputs' boxes. */
    int centre() {
        return (17 + 2 * slack) * PITCH;
    }

    /** Between two boxes above each other. It holds a direct arrow, and tracks only in a crowded map. */
    int gap() {
        return (3 + Math.max(0, slack - 3)) * PITCH;
    }

    /** Between support services. Several rows need tracks that lead past the first. */
    int supportGap(boolean severalRows) {
        return (severalRows ? 4 + slack : 3) * PITCH;
    }

    int width() {
        return 2 * (margin() + boxWidth) + centre();
    }

    int supportWidth(int columns, boolean severalRows) {
        int room = width() - 2 * margin() - (columns - 1) * supportGap(severalRows);
        return Math.min(boxWidth, RoutingGrid.roundDown(room / columns));
    }

    /** The lowest box that has enough ports for its connections. */
    int heightFor(int connections) {
        return (connections * Math.min(Math.max(2, slack), 6) / 4 + 1) * PITCH;
    }
}
