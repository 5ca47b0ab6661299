package org.hito.modelling.editor;

import java.awt.Point;
import java.awt.Rectangle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Draws an inserted step in a new column to the right of the previous task, in a free row of its lane. */
final class StepLayout {

    /** The gateways and flows around a conditional task. */
    record Branch(Element split, Element join, Element entry, Element taken, Element done, Element skipped) {}

    private static final int TASK_WIDTH = 100;
    private static final int TASK_HEIGHT = 80;
    private static final int GATEWAY = 50;
    private static final int GAP = 50;
    private static final int ROW = 120;
    private static final int CLEARANCE = 10;

    private final DiagramCanvas canvas;
    private final Element previous;
    private final Element onward;
    private final int left;
    private final int width;

    StepLayout(DiagramCanvas canvas, Element previous, Element onward, boolean conditional) {
        this.canvas = canvas;
        this.previous = previous;
        this.onward = onward;
        Rectangle source = canvas.bounds(previous);
        left = source.x + source.width + GAP;
        width = conditional ? TASK_WIDTH + 2 * (GATEWAY + GAP) : TASK_WIDTH;
        canvas.insertSpace(DiagramCanvas.Axis.X, source.x + source.width, width + GAP + GAP / 2);
    }

    void drawLane(Element lane, Element above) {
        Rectangle upper = canvas.bounds(above);
        canvas.insertSpace(DiagramCanvas.Axis.Y, bottom(upper) - 1, ROW);
        canvas.drawShape(above, upper);
        canvas.drawShape(lane, new Rectangle(upper.x, bottom(upper), upper.width, ROW))
                .setAttribute("isHorizontal", "true");
    }

    void drawTask(Element task, Optional<Element> lane, Element entry) {
        int row = freeRow(lane);
        canvas.drawShape(task, taskBounds(row));
        connect(entry, row);
    }

    void drawBranch(Element task, Optional<Element> lane, Branch branch, Optional<Element> gatewayLane) {
        int half = GATEWAY / 2;
        int split = left + half;
        int join = left + width - half;
        drawGateway(branch.split(), split, freeRow(gatewayLane));
        int row = freeRow(lane);
        int main = (int) canvas.bounds(branch.split()).getCenterY();
        boolean below = row > main;
        int corner = below ? main + half : main - half;
        Rectangle box = taskBounds(row);
        canvas.drawShape(task, box);
        drawGateway(branch.join(), join, main);
        canvas.drawEdge(branch.skipped(), List.of(new Point(split + half, main), new Point(join - half, main)));
        canvas.drawEdge(
                branch.taken(), List.of(new Point(split, corner), new Point(split, row), new Point(box.x, row)));
        canvas.drawEdge(
                branch.done(),
                List.of(new Point(box.x + box.width, row), new Point(join, row), new Point(join, corner)));
        canvas.drawLabel(branch.split(), new Point(split + half + GAP, main), !below);
        canvas.drawLabel(branch.taken(), new Point(split + half, row), !below);
        connect(branch.entry(), main);
    }

    private void drawGateway(Element gateway, int x, int y) {
        canvas.drawShape(gateway, new Rectangle(x - GATEWAY / 2, y - GATEWAY / 2, GATEWAY, GATEWAY))
                .setAttribute("isMarkerVisible", "true");
    }

    /** The centre of the nearest row that no shape or flow occupies. If there is none, the diagram gets a new row. */
    private int freeRow(Optional<Element> lane) {
        int main = exit().y;
        Rectangle band = lane.map(canvas::bounds).orElse(new Rectangle(0, main - ROW / 2, 0, ROW));
        Optional<Integer> free = Stream.concat(canvas.rows(), Stream.of(band.y + ROW / 2))
                .filter(row -> row - TASK_HEIGHT / 2 > band.y && row + TASK_HEIGHT / 2 < bottom(band))
                .filter(row -> row == main || Math.abs(row - main) > TASK_HEIGHT)
                .filter(row -> canvas.isFree(
                        new Rectangle(left, row - TASK_HEIGHT / 2 - CLEARANCE, width, TASK_HEIGHT + 2 * CLEARANCE),
                        onward))
                .min(Comparator.comparingInt(row -> Math.abs(row - main)));
        if (free.isEmpty()) {
            canvas.insertSpace(DiagramCanvas.Axis.Y, bottom(band) - 1, ROW);
        }
        return free.orElse(bottom(band) + ROW / 2);
    }

    /** Leads the entry into the new column, and the previous task's old flow from there back to its old route. */
    private void connect(Element entry, int row) {
        canvas.drawEdge(
                entry,
                List.of(
                        exit(),
                        new Point(left - GAP / 2, exit().y),
                        new Point(left - GAP / 2, row),
                        new Point(left, row)));
        List<Point> old = canvas.waypoints(onward);
        Point start = old.get(0);
        Point next = old.get(1);
        int x = left + width + GAP / 2;
        List<Point> route = new ArrayList<>(List.of(new Point(left + width, row), new Point(x, row)));
        if (next.x > start.x) {
            route.add(new Point(x, next.y));
        } else {
            Rectangle source = canvas.bounds(previous);
            int passage = next.y <= start.y ? source.y - CLEARANCE : bottom(source) + CLEARANCE;
            int y = next.x == start.x && old.size() > 2 ? next.y : passage;
            int rejoin = next.x == start.x ? start.x : start.x - CLEARANCE;
            route.addAll(List.of(new Point(x, y), new Point(rejoin, y), new Point(rejoin, next.y)));
        }
        route.addAll(old.subList(1, old.size()));
        canvas.drawEdge(onward, route);
    }

    private Rectangle taskBounds(int row) {
        return new Rectangle(left + (width - TASK_WIDTH) / 2, row - TASK_HEIGHT / 2, TASK_WIDTH, TASK_HEIGHT);
    }

    private Point exit() {
        Rectangle source = canvas.bounds(previous);
        return new Point(source.x + source.width, source.y + source.height / 2);
    }

    private static int bottom(Rectangle box) {
        return box.y + box.height;
    }
}
