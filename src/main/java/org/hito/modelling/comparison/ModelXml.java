package org.hito.modelling.comparison;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.workflow.validation.ModelDom;
import org.springframework.util.xml.DomUtils;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/** Reads BPMN and DMN as plain XML, so that a comparison also sees elements and attributes that Hito does not know. */
final class ModelXml {

    private static final Pattern STANDARD =
            Pattern.compile("https?://www.omg.org/spec/(BPMN|DMN)/\\d+/(MODEL/?|dmn.xsd)");

    private static final Pattern CAMUNDA = Pattern.compile("http://camunda.org/schema/1.0/(bpmn|dmn)");

    /** The namespaces of shapes, colours and editor settings. */
    private static final Pattern LAYOUT = Pattern.compile(
            "https?://(www.w3.org/.*|bpmn.io/.*|camunda.org/schema/modeler/.*|www.omg.org/spec/.*(DI/?|/color/.*))");

    private ModelXml() {}

    /** @throws IllegalArgumentException if the content is not well-formed XML */
    static Element parse(byte[] content) {
        return ModelDom.parse(content).getDocumentElement();
    }

    /** A name that does not depend on the file's namespace prefixes. */
    static String name(Node node) {
        String namespace = node.getNamespaceURI();
        if (namespace == null || STANDARD.matcher(namespace).matches()) {
            return node.getLocalName();
        }
        return (CAMUNDA.matcher(namespace).matches() ? "camunda." : namespace + "#") + node.getLocalName();
    }

    static List<Element> children(Element parent) {
        return DomUtils.getChildElements(parent).stream()
                .filter(it -> !isLayout(it))
                .toList();
    }

    static List<Element> children(Element parent, String name) {
        return children(parent).stream().filter(it -> name(it).equals(name)).toList();
    }

    /** All attributes and texts in and below an element by their paths, except ids, layout and the skipped nodes. */
    static Map<String, String> flatten(Element element, Predicate<Node> skipped) {
        Map<String, String> values = new LinkedHashMap<>();
        flatten(element, "", skipped, values);
        return values;
    }

    private static void flatten(Element element, String prefix, Predicate<Node> skipped, Map<String, String> values) {
        NamedNodeMap attributes = element.getAttributes();
        IntStream.range(0, attributes.getLength())
                .mapToObj(attributes::item)
                .filter(it -> !isLayout(it) && !name(it).equals("id") && !skipped.test(it))
                .forEach(it -> values.put(prefix + name(it), it.getNodeValue().strip()));
        Map<String, Integer> counts = new HashMap<>();
        for (Element child : children(element)) {
            if (skipped.test(child)) {
                continue;
            }
            if (name(child).matches("camunda.(in|out)putParameter")
                    && children(child).isEmpty()) {
                String line = child.getAttribute("name") + " = "
                        + child.getTextContent().strip();
                values.merge(prefix + name(child), line, (before, next) -> before + "\n" + next);
                continue;
            }
            String name =
                    name(child).equals("camunda.property") ? "property." + child.getAttribute("name") : name(child);
            int count = counts.merge(name, 1, Integer::sum);
            String path = prefix + name + (count == 1 ? "" : "[" + count + "]");
            int size = values.size();
            if (name.startsWith("property.")) {
                values.put(path, child.getAttribute("value"));
            } else {
                flatten(child, name.equals("extensionElements") && count == 1 ? prefix : path + ".", skipped, values);
            }
            String text = DomUtils.getTextValue(child).strip();
            if (!text.isEmpty()) {
                values.merge(path, text, String::concat);
            } else if (values.size() == size && (name.endsWith("Definition") || name.endsWith("Characteristics"))) {
                // An event definition or a loop has an effect even if it is empty.
                values.put(path, "true");
            }
        }
    }

    private static boolean isLayout(Node node) {
        return node.getNamespaceURI() != null
                && LAYOUT.matcher(node.getNamespaceURI()).matches();
    }
}
