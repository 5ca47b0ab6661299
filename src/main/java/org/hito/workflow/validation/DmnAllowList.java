package org.hito.workflow.validation;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.util.xml.DomUtils;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/** Finds the elements and attributes of a DMN file that a plain decision table does not need. */
final class DmnAllowList {

    private static final Pattern DMN = Pattern.compile("https?://www\\.omg\\.org/spec/DMN/\\d+/(MODEL/|dmn\\d*\\.xsd)");
    private static final Pattern FEEL =
            Pattern.compile("feel|https?://www\\.omg\\.org/spec/(FEEL/20140401|DMN/(20180521|20191111)/FEEL/)");
    private static final Pattern METADATA = Pattern.compile(
            ".*/DMNDI/|http://bpmn\\.io/schema/dmn/biodi/.*|http://camunda\\.org/schema/modeler/1\\.0|http://www\\.w3\\.org/.*");

    private static final Set<String> DRAWINGS = Set.of(
            "description", "inputData", "knowledgeSource", "authorityRequirement", "textAnnotation", "association");

    private static final Set<String> ELEMENTS = Set.of(
            "definitions",
            "decision",
            "variable",
            "extensionElements",
            "informationRequirement",
            "requiredInput",
            "decisionTable",
            "input",
            "inputExpression",
            "inputValues",
            "output",
            "outputValues",
            "rule",
            "inputEntry",
            "outputEntry",
            "text");

    private static final Set<String> ATTRIBUTES = Set.of(
            "id",
            "name",
            "label",
            "namespace",
            "exporter",
            "exporterVersion",
            "historyTimeToLive",
            "versionTag",
            "diagramRelationId",
            "href",
            "hitPolicy",
            "preferredOrientation",
            "typeRef");

    private DmnAllowList() {}

    static void check(String file, DmnTable table, List<ModelFault> faults) {
        Document document = (Document)
                table.decision().getModelInstance().getDocument().getDomSource().getNode();
        check(file, document.getDocumentElement(), "", faults);
    }

    private static void check(String file, Element element, String parentId, List<ModelFault> faults) {
        if (isIn(METADATA, element) || DRAWINGS.contains(element.getLocalName())) {
            return;
        }
        String id = element.hasAttribute("id") ? element.getAttribute("id") : parentId;
        if (!isIn(DMN, element) || !ELEMENTS.contains(element.getLocalName())) {
            faults.add(ModelFault.warning(file, id, "dmn-unsupported", element.getNodeName()));
        }
        NamedNodeMap attributes = element.getAttributes();
        for (int i = 0; i < attributes.getLength(); i++) {
            Attr attribute = (Attr) attributes.item(i);
            if (!attribute.getSpecified() || attribute.getValue().isEmpty() || isIn(METADATA, attribute)) {
                continue;
            }
            if (attribute.getLocalName().endsWith("Language")) {
                if (!FEEL.matcher(attribute.getValue()).matches()) {
                    faults.add(ModelFault.error(file, id, "dmn-language", attribute.getValue()));
                }
            } else if (!ATTRIBUTES.contains(attribute.getLocalName())) {
                faults.add(ModelFault.warning(file, id, "dmn-unsupported", attribute.getNodeName()));
            }
        }
        DomUtils.getChildElements(element).forEach(it -> check(file, it, id, faults));
    }

    private static boolean isIn(Pattern namespace, Node node) {
        return node.getNamespaceURI() != null
                && namespace.matcher(node.getNamespaceURI()).matches();
    }
}
