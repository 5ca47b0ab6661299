package org.hito.modelling.editor;

import java.awt.Point;
import java.awt.Rectangle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.w3c.dom.Element;

/** Finds layout flaws in a BPMN diagram, such as overlapping nodes and flows that are diagonal or cross a node. */
final class DiagramFlaws {

    private DiagramFlaws() {}

    static List<String> of(ModelXml model) {
        DiagramCanvas canvas = new DiagramCanvas(model);
        Map<String, Rectangle> nodes = model.all("*").stream()
                .filter(it -> it.getLocalName().matches(".*(Task|Gateway|Event|Activity)"))
                .collect(Collectors.toMap(ModelXml::id, canvas::bounds));
        List<String> flaws = new ArrayList<>();
        for (Element flow : model.all("sequenceFlow")) {
            List<Point> route = canvas.waypoints(flow);
            nodes.forEach((id, box) -> {
                boolean connected =
                        id.equals(flow.getAttribute("sourceRef")) || id.equals(flow.getAttribute("targetRef"));
                if (DiagramCanvas.crosses(route, grown(box, connected ? 2 : -2)) != connected) {
                    flaws.add(ModelXml.id(flow) + (connected ? " misses " : " crosses ") + id);
                }
            });
            if (IntStream.range(1, route.size())
                    .anyMatch(i -> route.get(i).x != route.get(i - 1).x && route.get(i).y != route.get(i - 1).y)) {
                flaws.add(ModelXml.id(flow) + " is diagonal");
            }
        }
        for (Element reference : model.all("flowNodeRef")) {
            Rectangle box = nodes.get(reference.getTextContent());
            if (box != null
                    && !canvas.bounds((Element) reference.getParentNode()).contains(box)) {
                flaws.add(reference.getTextContent() + " is outside its lane");
            }
        }
        Map<Element, List<Point>> routes = canvas.routes();
        routes.forEach((flow, route) -> routes.forEach((other, otherRoute) -> {
            if (!DiagramRouter.related(flow, other) && DiagramRouter.runTogether(route, otherRoute)) {
                flaws.add(ModelXml.id(flow) + " runs along " + ModelXml.id(other));
            }
        }));
        canvas.labelled().forEach((element, label) -> {
            Rectangle text = grown(label, -2);
            if (nodes.values().stream().anyMatch(text::intersects)
                    || routes.values().stream().anyMatch(it -> DiagramCanvas.crosses(it, text))) {
                flaws.add("the label of " + ModelXml.id(element) + " is covered");
            }
        });
        model.all("boundaryEvent").forEach(it -> nodes.remove(ModelXml.id(it)));
        nodes.forEach((id, box) -> {
            if (nodes.values().stream().filter(box::intersects).count() > 1) {
                flaws.add(id + " covers a node");
            }
        });
        return flaws;
    }

    private static Rectangle grown(Rectangle box, int margin) {
        Rectangle copy = new Rectangle(box);
        copy.grow(margin, margin);
        return copy;
    }
}
