package org.hito.workflow.validation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.util.xml.DomUtils;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/**
 * Checks every element, attribute and expression of a chamber's BPMN file against
 * {@code region/allowed-bpmn.properties}. Code and expressions that are not permitted are errors. Anything else that is
 * not listed is only a warning, because earlier versions of Hito accepted it in a chamber's folder of models.
 */
final class BpmnAllowList {

    private static final Map<String, String> PREFIXES = Map.of(
            "http://www.omg.org/spec/BPMN/20100524/MODEL", "",
            "http://camunda.org/schema/1.0/bpmn", "camunda.",
            // The engine still reads its former namespace.
            "http://activiti.org/bpmn", "camunda.");

    private static final Set<String> METADATA = Set.of(
            "http://www.w3.org/2000/xmlns/",
            "http://www.w3.org/2001/XMLSchema-instance",
            "http://www.omg.org/spec/BPMN/20100524/DI",
            "http://camunda.org/schema/modeler/1.0",
            "http://bpmn.io/schema/bpmn/biocolor/1.0",
            "http://www.signavio.com");

    private static final Set<String> DRAWINGS = Set.of(
            "collaboration",
            "laneSet",
            "textAnnotation",
            "association",
            "group",
            "category",
            "dataObject",
            "dataObjectReference",
            "dataStore",
            "dataStoreReference",
            "dataInputAssociation",
            "dataOutputAssociation",
            "ioSpecification",
            "itemDefinition");

    /** Settings for Camunda's own task list, job executor and editor. {@link ModelParse} keeps the engine from applying them. */
    private static final Set<String> IGNORED = Set.of(
            "camunda.async",
            "camunda.asyncBefore",
            "camunda.asyncAfter",
            "camunda.exclusive",
            "camunda.jobPriority",
            "camunda.taskPriority",
            "camunda.priority",
            "camunda.followUpDate",
            "camunda.isStartableInTasklist",
            "camunda.diagramRelationId",
            "camunda.modelerTemplate",
            "camunda.modelerTemplateVersion",
            "isImmediate");

    /** What to draw instead, by a pattern for the name of the unsupported element or attribute. */
    private static final Map<String, String> ALTERNATIVES = Map.of(
            "task|receiveTask", "task",
            "complexGateway|standardLoopCharacteristics|conditionalEventDefinition", "gateway",
            "(signal|escalation|compensate|cancel)EventDefinition|transaction|adHocSubProcess", "flow",
            "camunda\\.(formKey|formData)", "form",
            "camunda\\.(inputOutput|variables)", "answers",
            "other\\..*", "camunda7");

    private static final Set<String> CODE = Set.of(
            "scriptTask",
            "sendTask",
            "language",
            "camunda.script",
            "camunda.resource",
            "camunda.executionListener",
            "camunda.taskListener",
            "camunda.connector",
            "camunda.field",
            "camunda.constraint",
            "camunda.class",
            "camunda.expression",
            "camunda.type",
            "camunda.formHandlerClass",
            "camunda.variableMappingClass",
            "camunda.variableMappingDelegateExpression");

    /** The engine stores these assignments itself, and the task can then never be completed. */
    private static final Set<String> CANDIDATE_USERS = Set.of("camunda.candidateUsers", "potentialOwner");

    private static final Set<String> CONDITIONS = Set.of("conditionExpression", "condition");

    /** The engine evaluates expressions in the name and the documentation of these elements only. */
    private static final Set<String> EVALUATED_TEXTS = Set.of("userTask", "message", "signal");

    /** Some editors write out the defaults of the schema. */
    private static final Set<String> DEFAULTS = Set.of(
            "expressionLanguage=http://www.w3.org/1999/XPath",
            "typeLanguage=http://www.w3.org/2001/XMLSchema",
            "isClosed=false",
            "processType=None",
            "completionQuantity=1",
            "startQuantity=1",
            "isForCompensation=false",
            "implementation=##unspecified",
            "implementation=##WebService",
            "parallelMultiple=false",
            "gatewayDirection=Unspecified",
            "eventGatewayType=Exclusive",
            "instantiate=false",
            "behavior=All",
            "textFormat=text/plain");

    private static final Properties ALLOWED = load();

    private final String file;
    private final Expressions expressions;
    private final Expressions conditions;
    private final String initiator;
    private final List<ModelFault> faults;

    private BpmnAllowList(
            String file, Expressions expressions, Expressions conditions, String initiator, List<ModelFault> faults) {
        this.file = file;
        this.expressions = expressions;
        this.conditions = conditions;
        this.initiator = initiator;
        this.faults = faults;
    }

    /** @param ownVariables answers and table results, which only conditions may read */
    static void check(
            String file,
            BpmnModelInstance model,
            Vocabulary vocabulary,
            Set<String> ownVariables,
            List<ModelFault> faults) {
        Element root = ((Document) model.getDocument().getDomSource().getNode()).getDocumentElement();
        Expressions expressions =
                new Expressions(vocabulary, declaredVariables(root).collect(Collectors.toSet()));
        Expressions conditions = new Expressions(
                vocabulary,
                Stream.concat(declaredVariables(root), ownVariables.stream()).collect(Collectors.toSet()));
        new BpmnAllowList(file, expressions, conditions, RequestModel.initiator(model), faults).element(root, "", true);
    }

    /** The engine never evaluates the mapping of an external task. {@link ExternalTaskCheck} checks it. */
    private static boolean isWorkerMapping(Element element) {
        return name(element).equals("camunda.inputOutput")
                && element.getParentNode().getParentNode() instanceof Element task
                && name(task).equals("serviceTask")
                && task.getAttributeNS(BpmnModelConstants.CAMUNDA_NS, "type").equals("external");
    }

    private static Stream<String> declaredVariables(Element element) {
        if (isWorkerMapping(element)) {
            return Stream.empty();
        }
        Set<String> declaring = switch (name(element)) {
            case "camunda.out" -> Set.of("target");
            case "camunda.inputParameter", "camunda.outputParameter" -> Set.of("name");
            default -> Set.of("camunda.elementVariable");
        };
        return Stream.concat(
                attributes(element).filter(it -> declaring.contains(name(it))).map(Node::getNodeValue),
                DomUtils.getChildElements(element).stream().flatMap(BpmnAllowList::declaredVariables));
    }

    /** @param warn false inside an element that has already been reported */
    private void element(Element element, String parentId, boolean warn) {
        String name = name(element);
        boolean plainText = name.equals("documentation") && !EVALUATED_TEXTS.contains(name(element.getParentNode()));
        if (isMetadata(element) || DRAWINGS.contains(name) || plainText || isWorkerMapping(element)) {
            return;
        }
        String id = element.hasAttribute("id") && !name.endsWith("Definition") ? element.getAttribute("id") : parentId;
        String allowed = ALLOWED.getProperty(name);
        if (allowed == null) {
            unlisted(element, id, warn);
        }
        boolean warnInside = warn && allowed != null;
        attributes(element).forEach(it -> attribute(name, it, id, warnInside));
        String text = DomUtils.getTextValue(element).strip();
        if (CONDITIONS.contains(name)
                ? !conditions.isCondition(MemberCondition.rewrite(text))
                : !expressions.permits(text)) {
            rejectExpression(id, text);
        }
        DomUtils.getChildElements(element).forEach(it -> element(it, id, warnInside));
    }

    private void attribute(String element, Node attribute, String id, boolean warn) {
        String name = name(attribute);
        String value = attribute.getNodeValue().strip();
        if (value.isEmpty()
                || IGNORED.contains(name)
                || (name.equals("camunda.assignee") && TaskAssignment.isVariable(value, initiator))
                || DEFAULTS.contains(name + "=" + value)
                || name.equals("name") && !EVALUATED_TEXTS.contains(element)) {
            return;
        }
        if (!List.of(("id name " + ALLOWED.getProperty(element, "")).split(" ")).contains(name)) {
            unlisted(attribute, id, warn);
        }
        if (!expressions.permits(value)) {
            rejectExpression(id, value);
        }
    }

    private void unlisted(Node node, String id, boolean warn) {
        String shown = ElementName.words(node.getLocalName());
        if (CODE.contains(name(node))) {
            faults.add(ModelFault.error(file, id, "code", shown));
        } else if (CANDIDATE_USERS.contains(name(node))) {
            faults.add(ModelFault.error(file, id, "candidate-users", shown));
        } else if (warn) {
            faults.add(ModelFault.warning(file, id, "unsupported", shown, alternative(name(node))));
        }
    }

    private static MessageSourceResolvable alternative(String name) {
        return new DefaultMessageSourceResolvable("model-check.instead."
                + ALTERNATIVES.entrySet().stream()
                        .filter(it -> name.matches(it.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse("remove"));
    }

    private void rejectExpression(String id, String text) {
        List<String> unknown = conditions.unknownNames(text);
        faults.add(ModelFault.error(
                file, id, "expression", text, conditions.variables(), unknown.size(), String.join(", ", unknown)));
    }

    /** Leaves out the defaults that the parser adds from the schema. */
    private static Stream<Node> attributes(Element element) {
        NamedNodeMap all = element.getAttributes();
        return IntStream.range(0, all.getLength())
                .mapToObj(all::item)
                .filter(it -> ((Attr) it).getSpecified() && !isMetadata(it));
    }

    private static boolean isMetadata(Node node) {
        return node.getNamespaceURI() != null && METADATA.contains(node.getNamespaceURI());
    }

    private static String name(Node node) {
        String namespace = node.getNamespaceURI();
        return (namespace == null ? "" : PREFIXES.getOrDefault(namespace, "other.")) + node.getLocalName();
    }

    private static Properties load() {
        try {
            return PropertiesLoaderUtils.loadProperties(new ClassPathResource("region/allowed-bpmn.properties"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
