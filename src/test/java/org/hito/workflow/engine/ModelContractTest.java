package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.workflow.engine.ModelFile.camunda;
import static org.hito.workflow.engine.ModelFile.in;
import static org.hito.workflow.engine.ModelFile.text;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Checks the conventions of every model in {@code bpmn/}, which let a newcomer find the code of any step in two hops. */
@Timeout(20)
class ModelContractTest {

    private static final Map<String, String> ID_TYPES = Map.ofEntries(
            Map.entry("startEvent", "StartEvent"),
            Map.entry("endEvent", "EndEvent"),
            Map.entry("boundaryEvent", "BoundaryEvent"),
            Map.entry("intermediateCatchEvent", "CatchEvent"),
            Map.entry("userTask", "UserTask"),
            Map.entry("serviceTask", "ServiceTask"),
            // These were released as service tasks, and element ids are permanent.
            Map.entry("businessRuleTask", "ServiceTask"),
            Map.entry("callActivity", "CallActivity"),
            Map.entry("subProcess", "SubProcess"),
            Map.entry("exclusiveGateway", "Gateway"),
            Map.entry("eventBasedGateway", "Gateway"));

    /** The other elements allowed in a process. Scripts, classes and listeners are not allowed. */
    private static final Set<String> OTHER_ELEMENTS = Set.of(
            "collaboration",
            "participant",
            "laneSet",
            "lane",
            "flowNodeRef",
            "process",
            "documentation",
            "extensionElements",
            "sequenceFlow",
            "incoming",
            "outgoing",
            "conditionExpression",
            "completionCondition",
            "multiInstanceLoopCharacteristics",
            "messageEventDefinition",
            "timerEventDefinition",
            "timeDate",
            "timeDuration",
            "timeCycle",
            "message");

    private static final Set<String> CAMUNDA_ATTRIBUTES = Set.of(
            "historyTimeToLive",
            "versionTag",
            "delegateExpression",
            "formRef",
            "formRefBinding",
            "candidateGroups",
            "collection",
            "elementVariable",
            "calledElementBinding");

    private static final Set<String> ROLES =
            Set.of("director", "professional", "secretary", "chair", "seat", "adviser", "owner", "group");
    private static final Set<String> DATES = Set.of(
            "plannedDate",
            "holdUntilDate",
            "heldUntil",
            "yearHeldUntil",
            "termEnding",
            "roundDeadline",
            "adjournedUntil",
            "opinionDeadline",
            "conditionOver",
            "conditionReminder",
            "salesDue");
    private static final Set<String> ROWS = Set.of("seats", "${reworkSteps.of(execution)}");
    private static final Set<String> COMPLETIONS = Set.of("${roundClosed.test(execution)}");
    private static final String FACTS = "round|checksMet|activityValidated|resolution|outcome|advised"
            + "|gateOutcome|work|flagged|mustMet|decider|eligible|identityNeeded|admitted|moneyStopped|quartersLeft|choosing|founds|about|held|asksAgain|settled|projectPath";
    private static final String APPROVED = "${resolution == 'APPROVED' || resolution == 'APPROVED_WITH_CONDITIONS'}";
    private static final String REWORK_STEP = "UserTask_ReworkStep";

    static Stream<ModelFile> processes() {
        return ModelFile.processes().stream();
    }

    static Stream<ModelFile> decisions() {
        return ModelFile.decisions().stream();
    }

    @ParameterizedTest
    @MethodSource("processes")
    void namesTheFileLikeTheProcessAndTheFolderLikeTheModule(ModelFile model) {
        assertThat(model.elements("process")).hasSize(1);
        assertThat(process(model).getAttribute("id")).isEqualTo(model.id()).matches("[a-z]+(-[a-z]+)*");
        assertThat(packageOf(model.module())).isDirectory();
    }

    @ParameterizedTest
    @MethodSource("processes")
    void declaresEngineVersionVersionTagAndHistoryTimeToLive(ModelFile model) {
        Element process = process(model);

        assertThat(process.getAttribute("isExecutable")).isEqualTo("true");
        assertThat(camunda(process, "historyTimeToLive")).matches("P\\d+D");
        assertThat(camunda(process, "versionTag")).isNotEmpty();
        assertThat(model.root().getAttributeNS("http://camunda.org/schema/modeler/1.0", "executionPlatformVersion"))
                .isEqualTo("7.24.0");
    }

    @ParameterizedTest
    @MethodSource("processes")
    void usesElementsThatRunNoCodeButDelegates(ModelFile model) {
        assertThat(model.content().filter(element -> element != model.root()))
                .isNotEmpty()
                .allSatisfy(element -> assertThat(element.getLocalName())
                        .as(model.where(element))
                        .matches(name -> ID_TYPES.containsKey(name) || OTHER_ELEMENTS.contains(name)));
        assertThat(model.elements("*"))
                .isNotEmpty()
                .allSatisfy(element -> assertThat(camundaAttributes(element))
                        .as(model.where(element))
                        .isSubsetOf(CAMUNDA_ATTRIBUTES));
    }

    @Test
    void extendsElementsWithVariableMappingsOnly() {
        assertThat(inAllProcesses("extensionElements"))
                .flatExtracting(element -> in(element, "*"))
                .extracting(Element::getLocalName)
                .isNotEmpty()
                .allMatch(name -> name.equals("in") || name.equals("out"));
    }

    @ParameterizedTest
    @MethodSource("processes")
    void givesEveryElementAnIdOfItsTypeAndALabel(ModelFile model) {
        assertThat(model.nodes()).isNotEmpty().allSatisfy(node -> {
            assertThat(node.getAttribute("id")).matches(ID_TYPES.get(node.getLocalName()) + "_[A-Z][A-Za-z0-9]+");
            assertThat(node.getAttribute("name")).as(model.where(node)).isNotBlank();
        });
        assertThat(model.flows())
                .extracting(flow -> flow.getAttribute("id"))
                .isNotEmpty()
                .allMatch(id -> id.matches("Flow_[A-Z][A-Za-z0-9]+_[A-Z][A-Za-z0-9]+"))
                .doesNotHaveDuplicates();
    }

    @Test
    void showsEveryTableThatAProcessAppliesAsABusinessRuleTask() {
        Set<String> appliedByPages = Set.of("indicator-reading", "initiative-status");

        assertThat(inAllProcesses("businessRuleTask"))
                .extracting(task -> text(task, "documentation").replaceFirst(".*\\((.+)\\.dmn\\).*", "$1"))
                .hasSameElementsAs(decisions()
                        .map(ModelFile::id)
                        .filter(id -> !appliedByPages.contains(id))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("approvals")
    void approvesOnlyByAnExplicitCondition(String variable, String approval) {
        Stream<List<String>> conditionsByGateway = processes()
                .filter(model -> !model.id().equals("project-gate")) // passes the decision on to project-gating
                .flatMap(model -> model.elements("exclusiveGateway").stream()
                        .map(gateway -> leaving(model, gateway.getAttribute("id")).stream()
                                .map(flow -> text(flow, "conditionExpression"))
                                .toList()));

        assertThat(conditionsByGateway.filter(conditions -> conditions.stream().anyMatch(it -> it.contains(variable))))
                .isNotEmpty()
                .allSatisfy(conditions -> assertThat(conditions).contains(approval));
    }

    static Stream<Arguments> approvals() {
        return Stream.of(
                Arguments.of("resolution", APPROVED),
                Arguments.of("gateOutcome", "${gateOutcome == 'GO'}"),
                Arguments.of("eligible", "${eligible}"),
                Arguments.of("admitted", "${admitted}"),
                Arguments.of("settled", "${settled}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"serviceTask", "businessRuleTask"})
    void callsTheDelegateThatIsNamedAfterTheTask(String type) {
        assertThat(inAllProcesses(type)).isNotEmpty().allSatisfy(task -> {
            String name = task.getAttribute("id").substring("ServiceTask_".length());
            assertThat(camunda(task, "delegateExpression"))
                    .isEqualTo("${" + Character.toLowerCase(name.charAt(0)) + name.substring(1) + "Delegate}");
        });
    }

    @Test
    void everyUserTaskHasCandidateGroupsAFormAndDocumentation() {
        assertThat(inAllProcesses("userTask")).isNotEmpty().allSatisfy(task -> {
            String id = task.getAttribute("id");
            String form = REWORK_STEP.equals(id) ? "${stepForm}" : kebab(id.substring("UserTask_".length()));
            assertThat(camunda(task, "formRef")).as(id).isEqualTo(form);
            assertThat(camunda(task, "formRefBinding")).as(id).isEqualTo("deployment");
            assertThat(camunda(task, "candidateGroups").split(",")).as(id).isSubsetOf(ROLES);
            assertThat(text(task, "documentation")).as(id).hasSizeBetween(120, 600);
        });
    }

    @ParameterizedTest
    @MethodSource("processesWithGateways")
    void everyExclusiveGatewayIsLabelledWithAQuestionAndHasADefaultFlow(ModelFile model) {
        assertThat(model.elements("exclusiveGateway")).isNotEmpty().allSatisfy(gateway -> {
            String id = gateway.getAttribute("id");
            List<Element> answers = leaving(model, id);
            assertThat(gateway.getAttribute("name")).as(id).matches("¿.*\\?");
            assertThat(answers)
                    .extracting(flow -> flow.getAttribute("id"))
                    .as(id)
                    .contains(gateway.getAttribute("default"));
            assertThat(answers).as(id).hasSizeGreaterThan(1).allSatisfy(flow -> {
                assertThat(flow.getAttribute("id")).startsWith("Flow_" + id.substring("Gateway_".length()) + "_");
                assertThat(flow.getAttribute("name")).isNotBlank();
                boolean isDefault = flow.getAttribute("id").equals(gateway.getAttribute("default"));
                assertThat(text(flow, "conditionExpression"))
                        .matches(
                                isDefault
                                        ? ""
                                        : Pattern.quote(APPROVED) + "|\\$\\{!?(" + FACTS
                                                + ")( (==|>) ('[A-Z_]+'|\\d+))?}");
            });
        });
    }

    @ParameterizedTest
    @MethodSource("processes")
    void everyNodeHasItsIncomingAndOutgoingFlows(ModelFile model) {
        assertThat(model.nodes())
                .filteredOn(node -> !node.getLocalName().equals("subProcess"))
                .isNotEmpty()
                .allSatisfy(node -> {
                    String type = node.getLocalName();
                    boolean begins = type.equals("startEvent") || type.equals("boundaryEvent");
                    assertThat(in(node, "incoming")).as(model.where(node)).hasSameSizeAs(arriving(model, node));
                    assertThat(in(node, "outgoing"))
                            .as(model.where(node))
                            .hasSameSizeAs(leaving(model, node.getAttribute("id")));
                    assertThat(in(node, "incoming").isEmpty())
                            .as(model.where(node))
                            .isEqualTo(begins);
                    assertThat(in(node, "outgoing").isEmpty())
                            .as(model.where(node))
                            .isEqualTo(type.equals("endEvent"));
                });
    }

    @Test
    void takesDatesFromListedBeansOrIsoDurations() {
        assertThat(inAllProcesses("timerEventDefinition")).isNotEmpty().allSatisfy(timer -> {
            String when = timer.getTextContent().strip();
            assertThat(when)
                    .matches(text -> text.matches("P(\\d+[YMWD])*(T(\\d+[HMS])+)?")
                            || DATES.stream().anyMatch(bean -> text.equals("${" + bean + ".of(execution)}")));
        });
        assertThat(inAllProcesses("multiInstanceLoopCharacteristics"))
                .isNotEmpty()
                .allSatisfy(rows -> {
                    assertThat(ROWS).contains(camunda(rows, "collection"));
                    assertThat(camunda(rows, "elementVariable")).isNotEmpty();
                    assertThat(text(rows, "completionCondition"))
                            .satisfiesAnyOf(
                                    condition -> assertThat(condition).isEmpty(),
                                    condition -> assertThat(COMPLETIONS).contains(condition));
                });
    }

    @Test
    void messageNamesHaveAModulePrefixAndAPastTenseVerb() {
        assertThat(inAllProcesses("message")).isNotEmpty().allSatisfy(message -> {
            assertThat(message.getAttribute("name")).matches("[a-z]+\\.[a-z-]*[a-z]+(ed|wn|ld)");
            assertThat(packageOf(message.getAttribute("name").split("\\.")[0])).isDirectory();
        });
    }

    @ParameterizedTest
    @MethodSource("processes")
    void waitsForEveryMessageThatItDeclares(ModelFile model) {
        assertThat(model.elements("messageEventDefinition"))
                .extracting(event -> event.getAttribute("messageRef"))
                .hasSameElementsAs(model.elements("message").stream()
                        .map(message -> message.getAttribute("id"))
                        .toList());
    }

    @Test
    void callsModelsThatExistWithKeyAndInitiative() {
        Set<String> known = Set.copyOf(processes().map(ModelFile::id).toList());

        assertThat(inAllProcesses("callActivity")).isNotEmpty().allSatisfy(call -> {
            assertThat(known).contains(call.getAttribute("calledElement"));
            assertThat(camunda(call, "calledElementBinding")).isEqualTo("latest");
            assertThat(in(call, "in")).anyMatch(in -> in.hasAttribute("businessKey"));
            assertThat(in(call, "in")).anyMatch(in -> in.getAttribute("source").equals("initiativeId"));
        });
    }

    @ParameterizedTest
    @MethodSource("decisions")
    void keepsDecisionsToOneReadableTableEach(ModelFile model) {
        Element decision = model.elements("decision").get(0);

        assertThat(model.elements("decision")).hasSize(1);
        assertThat(decision.getAttribute("id")).isEqualTo(model.id());
        assertThat(decision.getAttributeNS(ModelFile.CAMUNDA_DMN, "historyTimeToLive"))
                .matches("P\\d+D");
        assertThat(model.elements("inputExpression"))
                .isNotEmpty()
                .allMatch(input -> input.getAttribute("expressionLanguage").equals("feel"));
        assertThat(model.elements("rule"))
                .isNotEmpty()
                .allSatisfy(rule -> assertThat(text(rule, "description")).isNotBlank());
        assertThat(model.elements("DMNShape")).isNotEmpty();
    }

    @Test
    void hasAFormForEveryUserTask() {
        Stream<Path> forms = processes()
                .flatMap(model -> model.elements("userTask").stream()
                        .map(task -> camunda(task, "formRef"))
                        .filter(form -> !form.startsWith("$"))
                        .map(form -> Path.of("forms", model.module(), form + ".form")));

        assertThat(forms).isNotEmpty().allSatisfy(form -> assertThat(form).isRegularFile());
    }

    static Stream<ModelFile> processesWithGateways() {
        return processes().filter(model -> !model.elements("exclusiveGateway").isEmpty());
    }

    private static List<Element> inAllProcesses(String type) {
        return processes().flatMap(model -> model.elements(type).stream()).toList();
    }

    private static Element process(ModelFile model) {
        return model.elements("process").get(0);
    }

    private static List<Element> leaving(ModelFile model, String node) {
        return model.flows().stream()
                .filter(flow -> flow.getAttribute("sourceRef").equals(node))
                .toList();
    }

    private static List<Element> arriving(ModelFile model, Element node) {
        return model.flows().stream()
                .filter(flow -> flow.getAttribute("targetRef").equals(node.getAttribute("id")))
                .toList();
    }

    private static List<String> camundaAttributes(Element element) {
        return Stream.iterate(0, i -> i < element.getAttributes().getLength(), i -> i + 1)
                .map(element.getAttributes()::item)
                .filter(attribute -> ModelFile.CAMUNDA_BPMN.equals(attribute.getNamespaceURI()))
                .map(Node::getLocalName)
                .toList();
    }

    static String kebab(String camel) {
        return camel.replaceAll("(?<!^)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Model folders and message names are permanent, so some differ from the name of their package. */
    private static Path packageOf(String name) {
        Map<String, String> packages =
                Map.of("actor", "organisation", "business", "firms", "finding", "assurance/finding");
        return Path.of("src/main/java/org/hito", packages.getOrDefault(name, name));
    }
}
