package org.hito.modelling.editor;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.hito.workflow.validation.ModelDom;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** A BPMN or DMN file as a DOM. Elements are found by their local names, because files use different prefixes. */
final class ModelXml {

    static final String CAMUNDA = "http://camunda.org/schema/1.0/bpmn";

    private final Document document;

    ModelXml(byte[] content) {
        try {
            document = ModelDom.parse(content);
        } catch (IllegalArgumentException malformed) {
            throw new UnreadableFile();
        }
    }

    List<Element> all(String name) {
        return below(document.getDocumentElement(), name);
    }

    List<Element> where(String name, String attribute, String value) {
        return all(name).stream()
                .filter(it -> it.getAttribute(attribute).equals(value))
                .toList();
    }

    Element first(String name) {
        return firstBelow(document.getDocumentElement(), name);
    }

    /** The wanted id, with a number if it is taken. */
    String freeId(String wanted) {
        return Identifiers.unique(wanted, it -> !where("*", "id", it).isEmpty());
    }

    /** A detached element with the prefix that the file uses for the namespace. */
    Element create(String namespace, String name) {
        String prefix = document.lookupPrefix(namespace);
        return document.createElementNS(namespace, prefix == null ? name : prefix + ":" + name);
    }

    Element append(Element parent, String name) {
        return (Element) parent.appendChild(create(parent.getNamespaceURI(), name));
    }

    byte[] bytes() {
        all("*").forEach(ModelXml::removeIndentation);
        removeIndentation(document.getDocumentElement());
        try {
            Transformer transformer = TransformerFactory.newDefaultInstance().newTransformer();
            transformer.setOutputProperty(OutputKeys.INDENT, "yes");
            transformer.setOutputProperty("{http://xml.apache.org/xslt}indent-amount", "2");
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            transformer.transform(new DOMSource(document.getDocumentElement()), new StreamResult(out));
            return out.toByteArray();
        } catch (TransformerException e) {
            throw new IllegalStateException(e);
        }
    }

    static List<Element> below(Element parent, String name) {
        NodeList nodes = parent.getElementsByTagNameNS("*", name);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(it -> (Element) nodes.item(it))
                .toList();
    }

    static Element firstBelow(Element parent, String name) {
        return below(parent, name).stream().findFirst().orElseThrow(UnreadableFile::new);
    }

    /** The text of the first descendant with this name; empty if there is none. */
    static String text(Element parent, String name) {
        return below(parent, name).stream()
                .findFirst()
                .map(it -> it.getTextContent().strip())
                .orElse("");
    }

    static String id(Element element) {
        return element.getAttribute("id");
    }

    private static void removeIndentation(Element element) {
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeType() == Node.TEXT_NODE && child.getNodeValue().isBlank()) {
                child.setNodeValue("");
            }
        }
    }

    static void detach(Element element) {
        element.getParentNode().removeChild(element);
    }
}
