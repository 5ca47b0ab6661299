package org.hito.workflow.engine;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.RepositoryServiceImpl;
import org.camunda.bpm.engine.impl.pvm.PvmActivity;
import org.camunda.bpm.engine.impl.pvm.ReadOnlyProcessDefinition;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.Documentation;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.hito.platform.ReadOnce;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Spanish stands in the model, other languages in {@code i18n/models_*} by process and element id. */
@Component
class CamundaModels implements Models {

    private static final String NAME = "name";

    private final RepositoryServiceImpl repository;
    private final MessageSource messages;
    private final Map<String, BpmnModelInstance> models = new ConcurrentHashMap<>();

    /** In the language of the model, by definition: finding the places of shapes takes the engine's library long. */
    private final Map<String, List<Step>> steps = new ConcurrentHashMap<>();

    private final Map<String, List<String>> ways = new ConcurrentHashMap<>();

    /** As the engine runs them, by definition: they know what their steps are called, and no file is read again for it. */
    private final Map<String, ReadOnlyProcessDefinition> running = new ConcurrentHashMap<>();

    CamundaModels(RepositoryService repository, MessageSource messages) {
        this.repository = (RepositoryServiceImpl) repository;
        this.messages = messages;
    }

    @Override
    public Optional<String> xml(String process, Locale locale) {
        return latest(process).map(it -> xml(it, locale));
    }

    @Override
    public Optional<String> xml(String process, int version, Locale locale) {
        return definition(process, version).map(it -> xml(it, locale));
    }

    private String xml(ProcessDefinition definition, Locale locale) {
        BpmnModelInstance model = model(definition);
        return Bpmn.convertToString(spanish(locale) ? model : translated(model.clone(), definition.getKey(), locale));
    }

    @Override
    public List<Part> outline(String process, int version) {
        return definition(process, version)
                .map(it -> ModelOutline.of(model(it)))
                .orElse(List.of());
    }

    private Optional<ProcessDefinition> definition(String process, int version) {
        return Optional.ofNullable(repository
                .createProcessDefinitionQuery()
                .processDefinitionKey(process)
                .processDefinitionVersion(version)
                .singleResult());
    }

    @Override
    public String label(String process, String elementId, Locale locale) {
        String translated = spanish(locale) ? null : text(process + "." + elementId, locale);
        return translated != null
                ? translated
                : latest(process)
                        .map(definition -> named(definition.getId(), elementId))
                        .orElse(elementId);
    }

    @Override
    public String label(String process, String processDefinitionId, String elementId, Locale locale) {
        String translated = spanish(locale) ? null : text(process + "." + elementId, locale);
        return translated != null ? translated : named(processDefinitionId, elementId);
    }

    @Override
    public String name(String process, Locale locale) {
        String translated = spanish(locale) ? null : text(process, locale);
        return translated != null ? translated : label(process, process, Locale.ROOT);
    }

    @Override
    public String documentation(String process, String elementId, Locale locale) {
        String translated = spanish(locale) ? null : text(process + "." + elementId + ".documentation", locale);
        return translated != null
                ? translated
                : element(process, elementId).map(CamundaModels::documented).orElse("");
    }

    @Override
    public List<Step> steps(String process, Locale locale) {
        return latest(process)
                .map(definition -> steps.computeIfAbsent(definition.getId(), id -> ModelSteps.of(model(id))).stream()
                        .map(it -> new Step(
                                it.id(), label(process, definition.getId(), it.id(), locale), it.kind(), it.calls()))
                        .toList())
                .orElse(List.of());
    }

    @Override
    public List<Next> following(String process, String elementId, Locale locale) {
        return ahead(process, elementId, locale, ModelSteps::following);
    }

    @Override
    public List<Next> ends(String process, String elementId, Locale locale) {
        return ahead(process, elementId, locale, ModelSteps::ends);
    }

    private List<Next> ahead(
            String process,
            String elementId,
            Locale locale,
            BiFunction<BpmnModelInstance, String, List<ModelSteps.Ahead>> way) {
        return latest(process)
                .map(definition -> way.apply(model(definition), elementId).stream()
                        .map(it -> new Next(
                                label(process, definition.getId(), it.element(), locale),
                                it.answer() == null ? null : answered(process, definition, it.answer(), locale)))
                        .toList())
                .orElse(List.of());
    }

    /** An answer with its question, since the person before a task has not read the diagram. */
    private String answered(String process, ProcessDefinition definition, String flow, Locale locale) {
        SequenceFlow way = model(definition).getModelElementById(flow);
        String question = way.getSource().getName() == null
                ? ""
                : label(process, definition.getId(), way.getSource().getId(), locale) + " ";
        return question + label(process, definition.getId(), flow, locale);
    }

    @Override
    public List<String> ordinaryWay(String process, @Nullable String elementId) {
        return latest(process)
                .map(definition -> ways.computeIfAbsent(
                        definition.getId() + "#" + elementId,
                        key -> ModelSteps.ordinaryWay(model(definition), elementId)))
                .orElse(List.of());
    }

    @Override
    public List<String> flowsWalked(Processes.ProcessNode node) {
        return latest(node.definition())
                .map(definition -> ModelSteps.flowsWalked(model(definition), node))
                .orElse(List.of());
    }

    private BpmnModelInstance translated(BpmnModelInstance copy, String process, Locale locale) {
        for (BaseElement element : copy.getModelElementsByType(BaseElement.class)) {
            String name = element.getId() == null || element.getAttributeValue(NAME) == null
                    ? null
                    : text(element.getId().equals(process) ? process : process + "." + element.getId(), locale);
            if (name != null) {
                element.setAttributeValue(NAME, name);
            }
        }
        return copy;
    }

    private Optional<BaseElement> element(String process, String elementId) {
        return latest(process).map(this::model).flatMap(model -> element(model, elementId));
    }

    private static Optional<BaseElement> element(BpmnModelInstance model, String elementId) {
        return Optional.ofNullable(
                model.getModelElementById(elementId) instanceof BaseElement element ? element : null);
    }

    private String named(String definitionId, String elementId) {
        PvmActivity step = running.computeIfAbsent(definitionId, repository::getDeployedProcessDefinition)
                .findActivity(elementId);
        return step != null && step.getProperty(NAME) instanceof String name
                ? name
                : element(model(definitionId), elementId)
                        .map(it -> it.getAttributeValue(NAME))
                        .orElse(elementId);
    }

    @Override
    public List<String> processes() {
        return List.copyOf(latest().keySet());
    }

    /** A page names steps of several, an act those of one. */
    private Optional<ProcessDefinition> latest(String process) {
        return Optional.ofNullable(
                ReadOnce.isOn()
                        ? latest().get(process)
                        : repository
                                .createProcessDefinitionQuery()
                                .processDefinitionKey(process)
                                .latestVersion()
                                .singleResult());
    }

    /** All of them, by key. */
    private Map<String, ProcessDefinition> latest() {
        return ReadOnce.read(
                new Latest(), () -> repository.createProcessDefinitionQuery().latestVersion().list().stream()
                        .collect(Collectors.toMap(
                                ProcessDefinition::getKey, it -> it, (one, other) -> one, LinkedHashMap::new)));
    }

    private record Latest() {}

    private BpmnModelInstance model(ProcessDefinition definition) {
        return model(definition.getId());
    }

    private BpmnModelInstance model(String definitionId) {
        return models.computeIfAbsent(definitionId, repository::getBpmnModelInstance);
    }

    private static String documented(BaseElement element) {
        return element.getDocumentations().stream()
                .findFirst()
                .map(Documentation::getTextContent)
                .map(String::strip)
                .orElse("");
    }

    private @Nullable String text(String key, Locale locale) {
        return messages.getMessage(key, null, null, locale);
    }

    private static boolean spanish(Locale locale) {
        return locale.getLanguage().equals("es");
    }
}
