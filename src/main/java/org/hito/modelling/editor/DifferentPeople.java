package org.hito.modelling.editor;

import java.util.List;
import java.util.stream.Stream;
import org.hito.workflow.validation.ExtensionProperties;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Reads and writes the extension property that makes two tasks need different people. */
final class DifferentPeople {

    /** The key of the checkbox in the editor's forms. */
    static final String FIELD = "differentPerson";

    private DifferentPeople() {}

    /** The reviews that the editor knows by their decision, other than this task. */
    static List<String> otherReviews(ProcessGraph graph, String task) {
        return graph.model().all("userTask").stream()
                .filter(it -> !ModelXml.id(it).equals(task) && ReviewLoop.isReview(graph, it))
                .map(ModelXml::id)
                .toList();
    }

    /** Whether the task names another one, or is named by one. */
    static boolean applies(ProcessGraph graph, Element task) {
        return !named(task).isEmpty()
                || graph.model().all("userTask").stream()
                        .anyMatch(it -> named(it).contains(ModelXml.id(task)));
    }

    static void require(ProcessGraph graph, Element task) {
        set(graph, task, otherReviews(graph, ModelXml.id(task)));
    }

    static void release(ProcessGraph graph, Element task) {
        for (Element other : graph.model().all("userTask")) {
            List<String> named = named(other);
            if (other.equals(task) || named.contains(ModelXml.id(task))) {
                set(
                        graph,
                        other,
                        named.stream()
                                .filter(it -> !other.equals(task) && !it.equals(ModelXml.id(task)))
                                .toList());
            }
        }
    }

    private static List<String> named(Element task) {
        return properties(task)
                .flatMap(it -> Stream.of(it.getAttribute("value").split("[,;\\s]+")))
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private static Stream<Element> properties(Element task) {
        return ModelXml.below(task, "property").stream()
                .filter(it -> it.getAttribute("name").equals(ExtensionProperties.DIFFERENT_FROM));
    }

    private static void set(ProcessGraph graph, Element task, List<String> others) {
        properties(task).forEach(DifferentPeople::remove);
        if (others.isEmpty()) {
            return;
        }
        Element extensions =
                ModelXml.below(task, "extensionElements").stream().findFirst().orElseGet(() -> extend(graph, task));
        Node list = ModelXml.below(extensions, "properties").stream()
                .<Node>map(it -> it)
                .findFirst()
                .orElseGet(() -> extensions.appendChild(graph.model().create(ModelXml.CAMUNDA, "properties")));
        Element property = (Element) list.appendChild(graph.model().create(ModelXml.CAMUNDA, "property"));
        property.setAttribute("name", ExtensionProperties.DIFFERENT_FROM);
        property.setAttribute("value", String.join(",", others));
    }

    /** Also removes the containers that it leaves empty. */
    private static void remove(Element element) {
        Element parent = (Element) element.getParentNode();
        ModelXml.detach(element);
        if (!ProcessGraph.is(parent, "userTask") && ModelXml.below(parent, "*").isEmpty()) {
            remove(parent);
        }
    }

    /** The schema puts the extensions after the documentation. */
    private static Element extend(ProcessGraph graph, Element task) {
        Element next = ModelXml.below(task, "*").stream()
                .filter(it -> !ProcessGraph.is(it, "documentation"))
                .findFirst()
                .orElse(null);
        return (Element) task.insertBefore(graph.model().create(task.getNamespaceURI(), "extensionElements"), next);
    }
}
