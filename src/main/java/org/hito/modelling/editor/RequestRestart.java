package org.hito.modelling.editor;

import java.util.List;
import java.util.Optional;
import org.w3c.dom.Element;

/** Makes a corrected request start over, so that every limit and review applies to its final answers. */
final class RequestRestart {

    static final String CORRECTION_ID = "UserTask_Correct";

    private RequestRestart() {}

    static Optional<Element> start(ProcessGraph graph) {
        return graph.model().all("startEvent").stream()
                .filter(it -> it.hasAttributeNS(ModelXml.CAMUNDA, "formRef"))
                .findFirst();
    }

    /** Whether the editor has drawn this task for correcting a request. Flows that were drawn by hand stay as they are. */
    static boolean isCorrection(ProcessGraph graph, Element task) {
        return ModelXml.id(task).startsWith(CORRECTION_ID)
                && graph.outgoing(task).size() == 1
                && start(graph).filter(it -> form(it).equals(form(task))).isPresent();
    }

    /** The flows from correction tasks that do not lead to where the request begins. */
    static List<Element> shortcuts(ProcessGraph graph) {
        return first(graph).stream()
                .flatMap(first -> graph.model().all("userTask").stream()
                        .filter(it -> isCorrection(graph, it) && !it.equals(first))
                        .map(it -> graph.outgoing(it).get(0))
                        .filter(it -> !graph.target(it).equals(first)))
                .toList();
    }

    /** Changes nothing in any other kind of process. */
    static void apply(ProcessGraph graph) {
        List<Element> flows = shortcuts(graph);
        for (Element flow : flows) {
            graph.reconnect(flow, graph.source(flow), first(graph).orElseThrow());
            new DiagramCanvas(graph.model()).erase(flow);
        }
        new DiagramRouter(graph).route(flows);
    }

    static Optional<Element> first(ProcessGraph graph) {
        return start(graph).map(graph::outgoing).filter(it -> it.size() == 1).map(it -> graph.target(it.get(0)));
    }

    private static String form(Element node) {
        return node.getAttributeNS(ModelXml.CAMUNDA, "formRef");
    }
}
