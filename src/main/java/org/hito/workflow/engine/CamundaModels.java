package org.hito.workflow.engine;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.RepositoryServiceImpl;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.pvm.PvmActivity;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.Documentation;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.hito.platform.RequestCache;
import org.hito.workflow.validation.ConnectedModel;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads BPMN models and their labels from Camunda. The models are in Spanish; translations are in {@code i18n/models_*}, by
 * process and element id.
 */
@Component
class CamundaModels implements Models {

    private static final String NAME = "name";

    private final RepositoryServiceImpl repository;
    private final DeployedTexts texts;
    private final JdbcClient jdbc;
    private final Map<String, BpmnModelInstance> models = new ConcurrentHashMap<>();

    /**
     * The steps in the model's own language, cached by definition because the engine's library is slow to find the positions
     * of shapes.
     */
    private final Map<String, List<Step>> steps = new ConcurrentHashMap<>();

    private final Map<String, List<String>> ways = new ConcurrentHashMap<>();

    /** The decision tables of each definition's business rule tasks, by the task's id. */
    private final Map<String, Map<String, String>> tables = new ConcurrentHashMap<>();

    /** The engine's parsed definitions, by id. They hold the names of the steps, so no file is read again. */
    private final Map<String, ProcessDefinitionEntity> running = new ConcurrentHashMap<>();

    CamundaModels(RepositoryService repository, DeployedTexts texts, JdbcClient jdbc) {
        this.repository = (RepositoryServiceImpl) repository;
        this.texts = texts;
        this.jdbc = jdbc;
    }

    @Override
    public Optional<String> xml(String process, Locale locale) {
        return latestId(process).map(id -> xmlOf(id, locale));
    }

    @Override
    public Optional<String> xml(String process, int version, Locale locale) {
        return definitionId(process, version).map(id -> xmlOf(id, locale));
    }

    private String xmlOf(String definitionId, Locale locale) {
        BpmnModelInstance model = ConnectedModel.hasLinks(model(definitionId))
                ? Bpmn.readModelFromStream(repository.getProcessModel(definitionId))
                : model(definitionId);
        return Bpmn.convertToString(spanish(locale) ? model : translated(model.clone(), definitionId, locale));
    }

    @Override
    public List<Part> outline(String process, int version) {
        return definitionId(process, version)
                .map(id -> ModelOutline.of(model(id)))
                .orElse(List.of());
    }

    @Override
    public String label(String process, String elementId, Locale locale) {
        return latestId(process)
                .map(id -> labelIn(lastWith(id, elementId), elementId, locale))
                .orElse(elementId);
    }

    /** The history still names steps that the latest version has removed. */
    private String lastWith(String latest, String elementId) {
        if (has(latest, elementId)) {
            return latest;
        }
        String process = deployed(latest).getKey();
        List<ProcessDefinition> versions = deployed(latest).getVersion() == 1
                ? List.of()
                : RequestCache.read(
                        new Versions(process),
                        () -> repository
                                .createProcessDefinitionQuery()
                                .processDefinitionKey(process)
                                .orderByProcessDefinitionVersion()
                                .desc()
                                .list());
        return versions.stream()
                .map(ProcessDefinition::getId)
                .filter(id -> has(id, elementId))
                .findFirst()
                .orElse(latest);
    }

    private record Versions(String process) {}

    private boolean has(String definitionId, String elementId) {
        return deployed(definitionId).findActivity(elementId) != null
                || element(model(definitionId), elementId).isPresent();
    }

    @Override
    public String labelIn(String definitionId, String elementId, Locale locale) {
        String translated = translation(definitionId, elementId, locale);
        return translated != null ? translated : named(definitionId, elementId);
    }

    @Override
    public String name(String process, Locale locale) {
        return label(process, process, locale);
    }

    @Override
    public String documentation(String processDefinitionId, String elementId, Locale locale) {
        String translated = translation(processDefinitionId, elementId + ".documentation", locale);
        return translated != null
                ? translated
                : element(model(processDefinitionId), elementId)
                        .map(CamundaModels::documented)
                        .orElse("");
    }

    @Override
    public List<Step> steps(String process, Locale locale) {
        return latestId(process).map(id -> stepsOf(id, locale)).orElse(List.of());
    }

    @Override
    public List<Step> stepsOf(String processDefinitionId, Locale locale) {
        return steps.computeIfAbsent(processDefinitionId, id -> ModelSteps.of(model(id))).stream()
                .map(it -> new Step(it.id(), labelIn(processDefinitionId, it.id(), locale), it.kind(), it.calls()))
                .toList();
    }

    @Override
    public List<RuleTask> ruleTasks(String processDefinitionId, Locale locale) {
        return tables.computeIfAbsent(processDefinitionId, this::tablesByTask).entrySet().stream()
                .map(it -> new RuleTask(it.getKey(), labelIn(processDefinitionId, it.getKey(), locale), it.getValue()))
                .toList();
    }

    private Map<String, String> tablesByTask(String definitionId) {
        Collection<BusinessRuleTask> tasks = model(definitionId).getModelElementsByType(BusinessRuleTask.class);
        if (tasks.isEmpty()) {
            return Map.of();
        }
        Map<String, String> references = new HashMap<>();
        repository
                .createDecisionDefinitionQuery()
                .deploymentId(deployed(definitionId).getDeploymentId())
                .list()
                .forEach(it -> references.put(it.getKey(), it.getKey() + ":" + it.getVersion()));
        Map<String, String> byTask = new LinkedHashMap<>();
        for (BusinessRuleTask task : tasks) {
            ModelSteps.decisionOf(task).map(references::get).ifPresent(it -> byTask.put(task.getId(), it));
        }
        return byTask;
    }

    @Override
    public Optional<String> definitionId(String process, int version) {
        return Optional.ofNullable(repository
                        .createProcessDefinitionQuery()
                        .processDefinitionKey(process)
                        .processDefinitionVersion(version)
                        .singleResult())
                .map(ProcessDefinition::getId);
    }

    @Override
    public int version(String processDefinitionId) {
        return deployed(processDefinitionId).getVersion();
    }

    @Override
    public boolean hasElement(String processDefinitionId, String elementId) {
        return deployed(processDefinitionId).findActivity(elementId) != null;
    }

    @Override
    public boolean hasFlow(String processDefinitionId, String flowId) {
        return element(model(processDefinitionId), flowId).isPresent();
    }

    @Override
    public Optional<String> latestId(String process) {
        return Optional.ofNullable(latest().get(process));
    }

    @Override
    public List<Next> following(String processDefinitionId, String elementId, Locale locale) {
        return labelled(processDefinitionId, ModelSteps.following(model(processDefinitionId), elementId), locale);
    }

    @Override
    public List<Next> ends(String processDefinitionId, String elementId, Locale locale) {
        return labelled(processDefinitionId, ModelSteps.ends(model(processDefinitionId), elementId), locale);
    }

    private List<Next> labelled(String definitionId, List<ModelSteps.NextElement> ahead, Locale locale) {
        return ahead.stream()
                .map(it -> new Next(
                        labelIn(definitionId, it.element(), locale),
                        it.answer() == null ? null : flowLabel(definitionId, it.answer(), locale)))
                .toList();
    }

    /** Labels a flow with its gateway's question, because the user doing the task has not read the diagram. */
    private String flowLabel(String definitionId, String flow, Locale locale) {
        SequenceFlow way = model(definitionId).getModelElementById(flow);
        String question = way.getSource().getName() == null
                ? ""
                : labelIn(definitionId, way.getSource().getId(), locale) + " ";
        return question + labelIn(definitionId, flow, locale);
    }

    @Override
    public List<String> defaultPath(String processDefinitionId, @Nullable String elementId) {
        return ways.computeIfAbsent(
                processDefinitionId + "#" + elementId,
                key -> ModelSteps.defaultPath(model(processDefinitionId), elementId));
    }

    @Override
    public List<String> flowsWalked(Processes.ProcessNode node) {
        return ModelSteps.flowsWalked(model(node.definitionId()), node);
    }

    @Override
    public List<String> choices(Processes.ProcessNode node, String elementId, Locale locale) {
        return ModelSteps.choices(model(node.definitionId()), node, elementId).stream()
                .map(it -> flowLabel(node.definitionId(), it, locale))
                .toList();
    }

    private BpmnModelInstance translated(BpmnModelInstance copy, String definitionId, Locale locale) {
        for (BaseElement element : copy.getModelElementsByType(BaseElement.class)) {
            String name = element.getId() == null || element.getAttributeValue(NAME) == null
                    ? null
                    : translation(definitionId, element.getId(), locale);
            if (name != null) {
                element.setAttributeValue(NAME, name);
            }
        }
        return copy;
    }

    private ProcessDefinitionEntity deployed(String definitionId) {
        return running.computeIfAbsent(
                definitionId, id -> (ProcessDefinitionEntity) repository.getDeployedProcessDefinition(id));
    }

    private static Optional<BaseElement> element(BpmnModelInstance model, String elementId) {
        return Optional.ofNullable(
                model.getModelElementById(elementId) instanceof BaseElement element ? element : null);
    }

    private String named(String definitionId, String elementId) {
        PvmActivity step = deployed(definitionId).findActivity(elementId);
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

    /**
     * Returns the id of every process's latest definition, by key. Every page that names a step needs this, and the engine's
     * query for it costs several times as much.
     */
    private Map<String, String> latest() {
        return RequestCache.read(new Latest(), () -> {
            Map<String, String> ids = new LinkedHashMap<>();
            jdbc.sql("SELECT DISTINCT ON (key_) key_, id_ FROM act_re_procdef ORDER BY key_, version_ DESC")
                    .query(row -> {
                        ids.put(row.getString(1), row.getString(2));
                    });
            return ids;
        });
    }

    private record Latest() {}

    private BpmnModelInstance model(String definitionId) {
        return models.computeIfAbsent(definitionId, repository::getBpmnModelInstance);
    }

    private static String documented(BaseElement element) {
        return element.getDocumentations().stream()
                .findFirst()
                .map(Documentation::getTextContent)
                // Running events and regional copies keep a released model, which says this whether or not mail was
                // sent.
                .map(it -> it.replace("Las invitaciones ya se enviaron. Revise y ajuste", "Revise y ajuste"))
                .map(String::strip)
                .orElse("");
    }

    private @Nullable String translation(String definitionId, String key, Locale locale) {
        ProcessDefinition definition = deployed(definitionId);
        String process = definition.getKey();
        return texts.find(definition.getDeploymentId(), key.equals(process) ? process : process + "." + key, locale);
    }

    private static boolean spanish(Locale locale) {
        return locale.getLanguage().equals("es");
    }
}
