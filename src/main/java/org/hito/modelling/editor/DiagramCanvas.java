package org.hito.modelling.editor;

import java.awt.Point;
import java.awt.Rectangle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Reads and changes the shapes and edges of a BPMN file. */
final class DiagramCanvas {

    enum Axis {
        X("x", "width"),
        Y("y", "height");

        private final String position;
        private final String size;

        Axis(String position, String size) {
            this.position = position;
            this.size = size;
        }
    }

    private static final String DC = "http://www.omg.org/spec/DD/20100524/DC";
    private static final String DI = "http://www.omg.org/spec/DD/20100524/DI";
    private static final String ELEMENT = "bpmnElement";
    private static final int EVENT = 36;

    private final ModelXml model;

    DiagramCanvas(ModelXml model) {
        this.model = model;
    }

    Rectangle bounds(Element node) {
        return boundsOf(drawing(node).orElseThrow(UnreadableFile::new));
    }

    List<Point> waypoints(Element flow) {
        return drawing(flow)
                .map(DiagramCanvas::pointsOf)
                .filter(it -> it.size() > 1)
                .orElseThrow(UnreadableFile::new);
    }

    /** The vertical centres of all nodes. */
    Stream<Integer> rows() {
        return nodes().map(it -> (int) boundsOf(it).getCenterY()).distinct();
    }

    /** Whether no node and no flow but the ignored one touches the area. A container of the neighbour may do so. */
    boolean isFree(Rectangle area, Element neighbour, String ignoredFlow) {
        return shapes().stream().noneMatch(area::intersects)
                && model.all("BPMNEdge").stream()
                        .filter(it -> !it.getAttribute(ELEMENT).equals(ignoredFlow))
                        .map(DiagramCanvas::pointsOf)
                        .noneMatch(it -> crosses(it, area))
                && model.where("BPMNShape", "isExpanded", "true").stream()
                        .map(DiagramCanvas::boundsOf)
                        .noneMatch(it -> it.intersects(area) && !it.contains(bounds(neighbour)));
    }

    /** Whether there is no node and no bend between two positions. */
    boolean isEmpty(Axis axis, int from, int to) {
        return Stream.concat(nodes().map(it -> ModelXml.firstBelow(it, "Bounds")), model.all("waypoint").stream())
                .noneMatch(it -> number(it, axis.position) < to
                        && number(it, axis.position) + (it.hasAttribute(axis.size) ? number(it, axis.size) : 0) > from);
    }

    List<Rectangle> shapes() {
        return nodes().map(DiagramCanvas::boundsOf).toList();
    }

    List<Rectangle> containers() {
        return model.all("BPMNShape").stream()
                .filter(DiagramCanvas::isContainer)
                .map(DiagramCanvas::boundsOf)
                .toList();
    }

    List<Rectangle> labels() {
        return model.all("BPMNLabel").stream()
                .filter(it -> !ModelXml.below(it, "Bounds").isEmpty())
                .map(DiagramCanvas::boundsOf)
                .toList();
    }

    /** The bounds of each label, by the node or flow that it names. */
    Map<Element, Rectangle> labelled() {
        Map<String, Element> elements = new HashMap<>();
        model.all("*").forEach(it -> elements.put(ModelXml.id(it), it));
        Map<Element, Rectangle> labels = new LinkedHashMap<>();
        for (Element label : model.all("BPMNLabel")) {
            Element named = elements.get(((Element) label.getParentNode()).getAttribute(ELEMENT));
            if (named != null
                    && named.getLocalName().matches("sequenceFlow|.*(Gateway|Event)")
                    && !ModelXml.below(label, "Bounds").isEmpty()) {
                labels.put(named, boundsOf(label));
            }
        }
        return labels;
    }

    /** The routes of the sequence flows that are drawn. */
    Map<Element, List<Point>> routes() {
        Map<Element, List<Point>> routes = new LinkedHashMap<>();
        model.all("sequenceFlow").forEach(flow -> drawing(flow).ifPresent(it -> routes.put(flow, pointsOf(it))));
        return routes;
    }

    void erase(Element element) {
        drawing(element).ifPresent(ModelXml::detach);
    }

    /** Draws a node in the usual size of its type. */
    void drawNode(Element node, int centreX, int centreY) {
        String type = node.getLocalName();
        int side = type.endsWith("Gateway") ? StepLayout.GATEWAY : type.endsWith("Event") ? EVENT : 0;
        int width = side > 0 ? side : StepLayout.TASK_WIDTH;
        int height = side > 0 ? side : StepLayout.TASK_HEIGHT;
        Element shape = drawShape(node, new Rectangle(centreX - width / 2, centreY - height / 2, width, height));
        if (type.equals("exclusiveGateway")) {
            shape.setAttribute("isMarkerVisible", "true");
        }
    }

    static boolean crosses(List<Point> route, Rectangle area) {
        return IntStream.range(1, route.size())
                .anyMatch(i ->
                        area.intersectsLine(route.get(i - 1).x, route.get(i - 1).y, route.get(i).x, route.get(i).y));
    }

    /** Moves everything beyond the cut and stretches the containers that span it, like the space tool of a modeler. */
    void insertSpace(Axis axis, int cut, int distance) {
        Map<String, Boolean> moved = new HashMap<>();
        for (Element shape : model.all("BPMNShape")) {
            Element bounds = ModelXml.firstBelow(shape, "Bounds");
            int start = number(bounds, axis.position);
            int size = number(bounds, axis.size);
            if (isContainer(shape) && start <= cut && cut < start + size) {
                add(bounds, axis.size, distance);
                continue;
            }
            boolean moves = start + size / 2 > cut;
            moved.put(shape.getAttribute(ELEMENT), moves);
            ModelXml.below(shape, "Bounds").forEach(it -> add(it, axis.position, moves ? distance : 0));
        }
        for (Element edge : model.all("BPMNEdge")) {
            List<Element> points = ModelXml.below(edge, "waypoint");
            for (Element point : Stream.concat(points.stream(), ModelXml.below(edge, "Bounds").stream())
                    .toList()) {
                boolean beyond = number(point, axis.position) > cut;
                add(point, axis.position, moved.getOrDefault(dockedTo(edge, points, point), beyond) ? distance : 0);
            }
        }
    }

    Element drawShape(Element node, Rectangle bounds) {
        Element shape = redraw(node, "BPMNShape");
        appendBounds(shape, bounds);
        return shape;
    }

    void drawEdge(Element flow, List<Point> route) {
        Element edge = redraw(flow, "BPMNEdge");
        corners(route).forEach(it -> appendPoint(edge, DI, "waypoint", it));
    }

    /** Leaves out the points at which the route does not turn. */
    static List<Point> corners(List<Point> route) {
        List<Point> corners = new ArrayList<>(List.of(route.get(0)));
        for (int i = 1; i < route.size(); i++) {
            if (i == route.size() - 1 || !isStraight(corners.getLast(), route.get(i), route.get(i + 1))) {
                corners.add(route.get(i));
            }
        }
        return corners;
    }

    void drawLabel(Element element, Rectangle bounds) {
        Element drawing = drawing(element).orElseThrow();
        ModelXml.below(drawing, "BPMNLabel").forEach(ModelXml::detach);
        appendBounds(model.append(drawing, "BPMNLabel"), bounds);
    }

    /** The id of the node at which the point starts or ends its edge; empty for a bend. */
    private String dockedTo(Element edge, List<Element> points, Element point) {
        int index = points.indexOf(point);
        if (index != 0 && index != points.size() - 1) {
            return "";
        }
        return model.where("*", "id", edge.getAttribute(ELEMENT)).stream()
                .findFirst()
                .map(it -> it.getAttribute(index == 0 ? "sourceRef" : "targetRef"))
                .orElse("");
    }

    private Optional<Element> drawing(Element element) {
        return model.where("*", ELEMENT, ModelXml.id(element)).stream().findFirst();
    }

    /** The element's shape or edge without content, created if it has none. */
    private Element redraw(Element element, String type) {
        Element drawing = drawing(element).orElseGet(() -> {
            Element created = model.append(model.first("BPMNPlane"), type);
            created.setAttribute("id", model.freeId(ModelXml.id(element) + "_di"));
            created.setAttribute(ELEMENT, ModelXml.id(element));
            return created;
        });
        drawing.setTextContent("");
        return drawing;
    }

    private Stream<Element> nodes() {
        return model.all("BPMNShape").stream().filter(it -> !isContainer(it));
    }

    private void appendBounds(Element parent, Rectangle box) {
        Element bounds = appendPoint(parent, DC, "Bounds", box.getLocation());
        bounds.setAttribute("width", String.valueOf(box.width));
        bounds.setAttribute("height", String.valueOf(box.height));
    }

    private Element appendPoint(Element parent, String namespace, String name, Point point) {
        Element child = model.create(namespace, name);
        child.setAttribute("x", String.valueOf(point.x));
        child.setAttribute("y", String.valueOf(point.y));
        return (Element) parent.appendChild(child);
    }

    /** A pool, a lane or an expanded subprocess. */
    private static boolean isContainer(Element shape) {
        return shape.hasAttribute("isHorizontal")
                || shape.getAttribute("isExpanded").equals("true");
    }

    private static boolean isStraight(Point from, Point via, Point to) {
        return via.equals(from)
                || via.equals(to)
                || (from.x == via.x && via.x == to.x)
                || (from.y == via.y && via.y == to.y);
    }

    private static Rectangle boundsOf(Element shape) {
        Element bounds = ModelXml.firstBelow(shape, "Bounds");
        return new Rectangle(
                number(bounds, "x"), number(bounds, "y"), number(bounds, "width"), number(bounds, "height"));
    }

    private static List<Point> pointsOf(Element edge) {
        return ModelXml.below(edge, "waypoint").stream()
                .map(it -> new Point(number(it, "x"), number(it, "y")))
                .toList();
    }

    private static void add(Element element, String attribute, int amount) {
        element.setAttribute(attribute, String.valueOf(number(element, attribute) + amount));
    }

    private static int number(Element element, String attribute) {
        try {
            return Math.round(Float.parseFloat(element.getAttribute(attribute)));
        } catch (NumberFormatException malformed) {
            throw new UnreadableFile();
        }
    }
}
