package org.hito.modelling.editor;

import java.awt.Rectangle;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Finds and makes room for nodes in the lanes of a diagram. A diagram may have no lanes. */
final class Lanes {

    private static final int ROW = 120;
    private static final int CLEARANCE = 10;

    private final ProcessGraph graph;
    private final ModelXml model;
    private final DiagramCanvas canvas;

    Lanes(ProcessGraph graph) {
        this.graph = graph;
        this.model = graph.model();
        this.canvas = new DiagramCanvas(model);
    }

    /** The innermost lane that lists the node. */
    Optional<Element> of(Element node) {
        return model.all("flowNodeRef").stream()
                .filter(it -> it.getTextContent().strip().equals(ModelXml.id(node)))
                .map(it -> (Element) it.getParentNode())
                .reduce((outer, inner) -> inner);
    }

    /** The lane of these performers. If they have none, it is added below the lane of the neighbour. */
    Optional<Element> forPerformers(String who, BilingualText name, Element neighbour) {
        return of(neighbour)
                .map(above -> Stream.concat(
                                model.all("userTask").stream()
                                        .filter(it -> AssigneeOptions.of(it).equals(who))
                                        .flatMap(it -> of(it).stream()),
                                model.where("lane", "name", name.spanish()).stream())
                        .findFirst()
                        .orElseGet(() -> add(name, above)));
    }

    void assign(Optional<Element> lane, Element... nodes) {
        for (Element node : nodes) {
            graph.unlist(node);
            lane.ifPresent(it -> model.append(it, "flowNodeRef").setTextContent(ModelXml.id(node)));
        }
    }

    /** A lane stays while a flow turns in it. */
    void removeIfEmpty(Element lane) {
        Rectangle box = canvas.bounds(lane);
        if (ModelXml.below(lane, "flowNodeRef").isEmpty() && canvas.isEmpty(DiagramCanvas.Axis.Y, box.y, bottom(box))) {
            graph.remove(lane);
            canvas.insertSpace(DiagramCanvas.Axis.Y, box.y, -box.height);
        }
    }

    /**
     * The centre of the nearest row in which a column is free. If there is none, the diagram gets a new row.
     *
     * @param neighbour the node to stay close to; its onward flow is about to be redrawn
     */
    int freeRow(Optional<Element> lane, Element neighbour, int left, int width) {
        int main = (int) canvas.bounds(neighbour).getCenterY();
        int lowest = canvas.rows().reduce(main, Math::max);
        int half = StepLayout.TASK_HEIGHT / 2;
        Rectangle band = lane.map(canvas::bounds).orElse(new Rectangle(0, main - ROW / 2, 0, lowest - main + ROW));
        Optional<Integer> free = Stream.concat(canvas.rows(), Stream.of(band.y + ROW / 2))
                .filter(row -> row - half > band.y && row + half < bottom(band))
                .filter(row -> row == main || Math.abs(row - main) > StepLayout.TASK_HEIGHT)
                .filter(row -> canvas.isFree(
                        new Rectangle(left, row - half - CLEARANCE, width, 2 * (half + CLEARANCE)),
                        neighbour,
                        StepBlock.onward(graph, neighbour).map(ModelXml::id).orElse("")))
                .min(Comparator.comparingInt(row -> Math.abs(row - main)));
        if (free.isEmpty()) {
            canvas.insertSpace(DiagramCanvas.Axis.Y, bottom(band) - 1, ROW);
        }
        return free.orElse(bottom(band) + ROW / 2);
    }

    private Element add(BilingualText name, Element above) {
        Element lane = graph.name(graph.add("lane", "Lane_" + Identifiers.pascalCase(name.spanish()), above), name);
        Rectangle upper = canvas.bounds(above);
        canvas.insertSpace(DiagramCanvas.Axis.Y, bottom(upper) - 1, ROW);
        canvas.drawShape(above, upper);
        canvas.drawShape(lane, new Rectangle(upper.x, bottom(upper), upper.width, ROW))
                .setAttribute("isHorizontal", "true");
        return lane;
    }

    private static int bottom(Rectangle box) {
        return box.y + box.height;
    }
}
