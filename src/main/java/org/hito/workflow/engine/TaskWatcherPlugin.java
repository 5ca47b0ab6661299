package org.hito.workflow.engine;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.delegate.TaskListener;
import org.camunda.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.task.TaskDefinition;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.camunda.bpm.engine.spring.SpringProcessEngineConfiguration;
import org.camunda.bpm.spring.boot.starter.configuration.Ordering;
import org.camunda.bpm.spring.boot.starter.configuration.impl.AbstractCamundaConfiguration;
import org.hito.workflow.validation.ExtensionProperties;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * An engine plugin that attaches every {@link TaskWatcher} to every user task. The watchers are looked up lazily, because
 * the engine is created before them.
 */
@Component
@Order(Ordering.DEFAULT_ORDER + 2)
class TaskWatcherPlugin extends AbstractCamundaConfiguration {

    private final Supplier<List<TaskWatcher>> watcherSupplier;

    TaskWatcherPlugin(ObjectProvider<TaskWatcher> watchers) {
        this.watcherSupplier = SingletonSupplier.of(() -> watchers.stream().toList());
    }

    @Override
    public void preInit(SpringProcessEngineConfiguration engine) {
        ParseListeners.add(engine, new Attach());
    }

    private class Attach extends AbstractBpmnParseListener {

        /** Hito resolves holders and due dates itself, so the engine must neither evaluate nor store them. */
        @Override
        public void parseUserTask(Element element, ScopeImpl scope, ActivityImpl activity) {
            UserTaskActivityBehavior behavior = activity.getActivityBehavior() instanceof UserTaskActivityBehavior plain
                    ? plain
                    : (UserTaskActivityBehavior) innerBehavior(activity);
            TaskDefinition definition = behavior.getTaskDefinition();
            activity.getProcessDefinition()
                    .getProperties()
                    .putMapEntry(
                            TaskAssignments.PROPERTY,
                            definition.getKey(),
                            TaskAssignment.of(name -> element.attributeNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, name))
                                    .differentFrom(property(element, ExtensionProperties.DIFFERENT_FROM))
                                    .withInitiator(Objects.toString(
                                            activity.getProcessDefinition()
                                                    .getProperty(BpmnParse.PROPERTYNAME_INITIATOR_VARIABLE_NAME),
                                            "")));
            definition.getCandidateGroupIdExpressions().clear();
            definition.getCandidateUserIdExpressions().clear();
            definition.setAssigneeExpression(null);
            definition.setDueDateExpression(null);
            definition.setFollowUpDateExpression(null);
            definition.setPriorityExpression(null);
            definition.addTaskListener(
                    TaskListener.EVENTNAME_CREATE, task -> watcherSupplier.get().forEach(it -> it.created(task)));
            definition.addTaskListener(
                    TaskListener.EVENTNAME_DELETE, task -> watcherSupplier.get().forEach(it -> it.deleted(task)));
        }

        private String property(Element task, String name) {
            return Stream.ofNullable(task.element("extensionElements"))
                    .flatMap(it -> it.elementsNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, "properties").stream())
                    .flatMap(it -> it.elementsNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, "property").stream())
                    .filter(it -> it.attribute("name", "").strip().equals(name))
                    .map(it -> it.attribute("value", ""))
                    .collect(Collectors.joining(","));
        }

        private Object innerBehavior(ActivityImpl multiInstance) {
            return multiInstance.getActivities().get(0).getActivityBehavior();
        }
    }
}
