package org.hito.modelling.editor;

import java.awt.Point;
import java.awt.Rectangle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Lays out the sequence flows and labels of a BPMN diagram. Flows are drawn with right angles, and both are placed
 * where they overlap other elements least.
 */
final class DiagramRouter {

    private static final int STUB = 12;
    private static final int WIDE_STUB = 35;
    private static final int CLEARANCE = 5;
    private static final int LABEL_WIDTH = 90;
    private static final int LETTER_WIDTH = 6;
    private static final int LINE_HEIGHT = 14;

    // Costs, in the length of a detour that is just as bad.
    private static final int THROUGH_NODE = 100_000;
    private static final int ALONG_OTHER_FLOW = 5_000;
    private static final int OUTSIDE_CONTAINER = 300;
    private static final int OVER_LABEL = 250;
    private static final int CROSSING = 150;
    private static final int BEND = 60;

    /** The middle of a side of a node, and the point just outside it. */
    private record Port(Point at, Point outside) {}

    private record Segment(Rectangle box, boolean related) {}

    private final ProcessGraph graph;
    private final DiagramCanvas canvas;

    DiagramRouter(ProcessGraph graph) {
        this.graph = graph;
        this.canvas = new DiagramCanvas(graph.model());
    }

    /** Earlier flows get the better routes. */
    void route(List<Element> flows) {
        flows.forEach(canvas::erase);
        flows.forEach(this::route);
        flows.forEach(this::label);
    }

    /** Moves the flows and labels that a change has covered. Everything else stays as it was drawn. */
    void removeOverlaps() {
        avoidNodes();
        separateFlows();
        canvas.labelled().forEach((element, box) -> {
            if (isCovered(box)) {
                label(element);
            }
        });
    }

    private void separateFlows() {
        Map<Element, List<Point>> routes = canvas.routes();
        for (Element flow : List.copyOf(routes.keySet())) {
            List<Point> own = routes.getOrDefault(flow, List.of());
            if (routes.entrySet().stream()
                    .anyMatch(it -> !related(flow, it.getKey()) && runTogether(own, it.getValue()))) {
                route(List.of(flow));
                routes.put(flow, canvas.waypoints(flow));
            }
        }
    }

    /** Flows with the same source or target may share a line. */
    static boolean related(Element flow, Element other) {
        return Stream.of("sourceRef", "targetRef")
                .anyMatch(it -> other.getAttribute(it).equals(flow.getAttribute(it)));
    }

    static boolean runTogether(List<Point> route, List<Point> other) {
        return segments(route).stream()
                .flatMap(it -> segments(other).stream().map(it::intersection))
                .anyMatch(it -> !it.isEmpty() && Math.max(it.width, it.height) > CLEARANCE);
    }

    private boolean isCovered(Rectangle label) {
        Rectangle text = grown(label, -2);
        return canvas.shapes().stream().anyMatch(text::intersects)
                || canvas.labels().stream().filter(text::intersects).count() > 1
                || canvas.routes().values().stream().anyMatch(it -> DiagramCanvas.crosses(it, text));
    }

    private void avoidNodes() {
        List<Rectangle> shapes =
                canvas.shapes().stream().map(it -> grown(it, -2)).toList();
        route(canvas.routes().entrySet().stream()
                .filter(it -> shapes.stream().anyMatch(shape -> DiagramCanvas.crosses(it.getValue(), shape)))
                .map(Map.Entry::getKey)
                .toList());
    }

    /** Does nothing for an element without a name. */
    void label(Element element) {
        int length = element.getAttribute("name").length() * LETTER_WIDTH;
        if (length == 0) {
            return;
        }
        int width = Math.min(LABEL_WIDTH, length + LETTER_WIDTH);
        int height = LINE_HEIGHT * (1 + length / (LABEL_WIDTH - 2 * LETTER_WIDTH));
        List<Rectangle> taken = new ArrayList<>(canvas.shapes());
        taken.addAll(canvas.labels());
        taken.remove(canvas.labelled().get(element));
        canvas.routes().values().forEach(it -> taken.addAll(segments(it)));
        List<Rectangle> anchors =
                ProcessGraph.is(element, "sequenceFlow") ? ownPart(element) : List.of(canvas.bounds(element));
        List<Rectangle> containers = containersOf(anchors.get(0));
        anchors.stream()
                .flatMap(it -> placesAround(it, width, height))
                .min(Comparator.comparingLong(place -> taken.stream()
                                .filter(place::intersects)
                                .count()
                        + containers.stream().filter(it -> !it.contains(place)).count()))
                .ifPresent(it -> canvas.drawLabel(element, it));
    }

    /** Flows that leave a node together differ only in their last segment. */
    private List<Rectangle> ownPart(Element flow) {
        List<Point> route = canvas.waypoints(flow);
        List<Rectangle> segments = segments(route);
        if (canvas.routes().values().stream()
                        .filter(it -> it.indexOf(route.get(0)) == 0)
                        .count()
                == 1) {
            return segments;
        }
        Rectangle nearEnd = grown(new Rectangle(route.getLast()), LABEL_WIDTH);
        return List.of(segments.getLast().intersection(nearEnd));
    }

    private static Stream<Rectangle> placesAround(Rectangle box, int width, int height) {
        int x = (int) box.getCenterX();
        int above = box.y - CLEARANCE - height;
        int below = box.y + box.height + CLEARANCE;
        int middle = (int) box.getCenterY() - height / 2;
        return Stream.of(
                        new Point(x - width / 2, above),
                        new Point(x - width / 2, below),
                        new Point(box.x + box.width + CLEARANCE, middle),
                        new Point(box.x - CLEARANCE - width, middle),
                        new Point(x + CLEARANCE, above),
                        new Point(x + CLEARANCE, below),
                        new Point(x - CLEARANCE - width, above),
                        new Point(x - CLEARANCE - width, below))
                .map(it -> new Rectangle(it.x, it.y, width, height));
    }

    private void route(Element flow) {
        Rectangle source = canvas.bounds(graph.source(flow));
        Rectangle target = canvas.bounds(graph.target(flow));
        List<Rectangle> shapes = canvas.shapes();
        List<Rectangle> obstacles = shapes.stream()
                .map(it -> grown(it, it.intersects(source) || it.intersects(target) ? -2 : CLEARANCE))
                .toList();
        List<Rectangle> labels = canvas.labels();
        List<Rectangle> containers = containersOf(source.union(target));
        List<Segment> others = new ArrayList<>();
        canvas.routes().forEach((other, route) -> {
            boolean related = related(flow, other);
            segments(route).forEach(it -> others.add(new Segment(grown(it, CLEARANCE), related)));
        });
        List<Point> best = List.of();
        long lowest = Long.MAX_VALUE;
        for (List<Point> route : candidates(source, target, shapes)) {
            long cost = 0;
            for (Rectangle segment : segments(route)) {
                cost += BEND + segment.width + segment.height;
                if (cost >= lowest) {
                    break;
                }
                cost += THROUGH_NODE
                        * obstacles.stream().filter(segment::intersects).count();
                cost += OVER_LABEL * labels.stream().filter(segment::intersects).count();
                cost += OUTSIDE_CONTAINER
                        * containers.stream()
                                .filter(it -> !it.contains(segment))
                                .count();
                cost += others.stream().mapToInt(it -> conflict(segment, it)).sum();
            }
            if (cost < lowest) {
                lowest = cost;
                best = route;
            }
        }
        canvas.drawEdge(flow, best);
    }

    private static int conflict(Rectangle segment, Segment other) {
        if (!segment.intersects(other.box)) {
            return 0;
        }
        boolean parallel = (segment.width > segment.height) == (other.box.width > other.box.height);
        return other.related ? BEND / 2 : parallel ? ALONG_OTHER_FLOW : CROSSING;
    }

    /** The routes from any side to any side along one channel that passes a node. Wide channels come first. */
    private static Set<List<Point>> candidates(Rectangle source, Rectangle target, List<Rectangle> shapes) {
        Rectangle nearby = grown(source.union(target), 2 * StepLayout.TASK_WIDTH);
        List<Point> channels = Stream.of(WIDE_STUB, STUB)
                .flatMap(distance ->
                        shapes.stream().filter(nearby::intersects).flatMap(it -> ports(it, distance).stream()))
                .map(Port::outside)
                .toList();
        Set<List<Point>> routes = new LinkedHashSet<>();
        for (Port from : ports(source, STUB)) {
            for (Port to : ports(target, STUB)) {
                for (Point via : channels) {
                    routes.add(route(from, new Point(via.x, from.outside.y), new Point(via.x, to.outside.y), to));
                    routes.add(route(from, new Point(from.outside.x, via.y), new Point(to.outside.x, via.y), to));
                }
            }
        }
        routes.removeIf(it ->
                !docksAt(it.subList(0, 2), source) || !docksAt(it.subList(it.size() - 2, it.size()), target));
        return routes;
    }

    /** Whether the segment meets a side of the node at a right angle, with room for an arrowhead. */
    private static boolean docksAt(List<Point> segment, Rectangle node) {
        return ports(node, STUB).stream()
                .anyMatch(it ->
                        segment.contains(it.at) && segments(segment).get(0).contains(it.outside));
    }

    private static List<Point> route(Port from, Point first, Point second, Port to) {
        return DiagramCanvas.corners(List.of(from.at, from.outside, first, second, to.outside, to.at));
    }

    private static List<Port> ports(Rectangle box, int distance) {
        int x = box.x + box.width / 2;
        int y = box.y + box.height / 2;
        int right = box.x + box.width;
        int bottom = box.y + box.height;
        return List.of(
                new Port(new Point(right, y), new Point(right + distance, y)),
                new Port(new Point(x, bottom), new Point(x, bottom + distance)),
                new Port(new Point(box.x, y), new Point(box.x - distance, y)),
                new Port(new Point(x, box.y), new Point(x, box.y - distance)));
    }

    private List<Rectangle> containersOf(Rectangle area) {
        return canvas.containers().stream().filter(it -> it.contains(area)).toList();
    }

    /** Each segment as a rectangle that is one pixel thick. */
    private static List<Rectangle> segments(List<Point> route) {
        List<Rectangle> segments = new ArrayList<>();
        for (int i = 1; i < route.size(); i++) {
            Rectangle box = new Rectangle(route.get(i - 1));
            box.add(route.get(i));
            segments.add(new Rectangle(box.x, box.y, box.width + 1, box.height + 1));
        }
        return segments;
    }

    private static Rectangle grown(Rectangle box, int margin) {
        Rectangle copy = new Rectangle(box);
        copy.grow(margin, margin);
        return copy;
    }
}
