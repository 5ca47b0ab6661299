package org.hito.creation.map;

import java.util.List;
import org.hito.creation.map.MapContent.Connection;

/** @param corners from the edge of the first box to the edge of the second, joined by horizontal and vertical segments */
record Route(Connection connection, List<Corner> corners) {

    /** In points. */
    record Corner(int x, int y) {}

    Corner start() {
        return corners.get(0);
    }

    Corner end() {
        return corners.getLast();
    }
}
