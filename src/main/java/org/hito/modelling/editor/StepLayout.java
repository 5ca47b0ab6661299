package org.hito.modelling.editor;

import java.awt.Point;
import java.awt.Rectangle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.w3c.dom.Element;

/**
 * Draws a newly inserted task in a BPMN diagram: in a new column to the right of the previous task, in a free row of
 * its lane.
 */
final class StepLayout {

    /** The gateways and flows around a conditional task. */
    record Branch(Element split, Element join, Element entry, Element taken, Element done, Element skipped) {}

    static final int TASK_WIDTH = 100;
    static final int TASK_HEIGHT = 80;
    static final int GATEWAY = 50;
    static final int GAP = 50;
    private static final int CLEARANCE = 10;

    private final DiagramCanvas canvas;
    private final Lanes lanes;
    private final Element previous;
    private final Element onward;
    private final int left;
    private final int width;

    StepLayout(ProcessGraph graph, Element onward, boolean conditional) {
        this.canvas = new DiagramCanvas(graph.model());
        this.lanes = new Lanes(graph);
        this.previous = graph.source(onward);
        this.onward = onward;
        Rectangle source = canvas.bounds(previous);
        // The flow that leaves a gateway needs room for its label.
        int margin = ProcessGraph.is(previous, "exclusiveGateway") ? GAP / 2 : 0;
        left = source.x + source.width + GAP + margin;
        width = conditional ? TASK_WIDTH + 2 * (GATEWAY + GAP) : TASK_WIDTH;
        canvas.insertSpace(DiagramCanvas.Axis.X, source.x + source.width, margin + width + GAP + GAP / 2);
    }

    /** Call this before the flows change. */
    int freeRow(Optional<Element> lane) {
        return lanes.freeRow(lane, previous, left, width);
    }

    void drawTask(Element task, int row) {
        canvas.drawNode(task, left + width / 2, row);
    }

    void drawSplit(Element split, int row) {
        canvas.drawNode(split, left + GATEWAY / 2, row);
    }

    void drawFlows(Element task, Element entry) {
        connect(entry, (int) canvas.bounds(task).getCenterY());
    }

    void drawFlows(Element task, Branch branch) {
        int half = GATEWAY / 2;
        int split = left + half;
        int join = left + width - half;
        Rectangle box = canvas.bounds(task);
        int row = (int) box.getCenterY();
        int main = (int) canvas.bounds(branch.split()).getCenterY();
        int corner = row > main ? main + half : main - half;
        canvas.drawNode(branch.join(), join, main);
        canvas.drawEdge(branch.skipped(), List.of(new Point(split + half, main), new Point(join - half, main)));
        canvas.drawEdge(
                branch.taken(), List.of(new Point(split, corner), new Point(split, row), new Point(box.x, row)));
        canvas.drawEdge(
                branch.done(),
                List.of(new Point(box.x + box.width, row), new Point(join, row), new Point(join, corner)));
        connect(branch.entry(), main);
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

    private Point exit() {
        Rectangle source = canvas.bounds(previous);
        return new Point(source.x + source.width, source.y + source.height / 2);
    }

    private static int bottom(Rectangle box) {
        return box.y + box.height;
    }
}
