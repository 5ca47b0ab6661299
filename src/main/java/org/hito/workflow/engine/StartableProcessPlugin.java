package org.hito.workflow.engine;

import org.camunda.bpm.engine.delegate.ExecutionListener;
import org.camunda.bpm.engine.impl.bpmn.helper.BpmnProperties;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.camunda.bpm.engine.spring.SpringProcessEngineConfiguration;
import org.camunda.bpm.spring.boot.starter.configuration.Ordering;
import org.camunda.bpm.spring.boot.starter.configuration.impl.AbstractCamundaConfiguration;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * A Camunda plugin that publishes {@link StartableProcess.Ended} when a process that users start with a form ends. It
 * recognises such a process by its candidate starter groups or its start form.
 */
@Component
@Order(Ordering.DEFAULT_ORDER + 4)
class StartableProcessPlugin extends AbstractCamundaConfiguration {

    /** No form field or table result can have this name. */
    private static final String LAST_END = "request.lastEndEvent";

    private final ApplicationEventPublisher events;

    StartableProcessPlugin(ApplicationEventPublisher events) {
        this.events = events;
    }

    @Override
    public void preInit(SpringProcessEngineConfiguration engine) {
        ParseListeners.add(engine, new AbstractBpmnParseListener() {
            @Override
            public void parseProcess(Element element, ProcessDefinitionEntity process) {
                // Hito knows the requester, and the engine would overwrite a variable with its own idea of the user.
                process.setProperty(BpmnParse.PROPERTYNAME_INITIATOR_VARIABLE_NAME, null);
                if (!process.getCandidateStarterGroupIdExpressions().isEmpty() || hasStartForm(element)) {
                    // Hito checks the starters itself, so the engine must not store them.
                    process.getCandidateStarterGroupIdExpressions().clear();
                    rememberEndEvents(process);
                    ExecutionListener ended = execution -> events.publishEvent(new StartableProcess.Ended(
                            execution.getProcessBusinessKey(), (String) execution.getVariable(LAST_END)));
                    process.addListener(ExecutionListener.EVENTNAME_END, ended);
                }
            }
        });
    }

    private static boolean hasStartForm(Element process) {
        return TaskAssignment.isOwn(process.attribute("id"))
                && process.elements("startEvent").stream()
                        .anyMatch(it -> it.attributeNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, "formRef") != null);
    }

    private static void rememberEndEvents(ScopeImpl scope) {
        for (ActivityImpl activity : scope.getActivities()) {
            String type = String.valueOf(activity.getProperties().get(BpmnProperties.TYPE));
            if (type.endsWith("EndEvent") && activity.getProperty("name") != null) {
                ExecutionListener reached = execution -> execution.setVariable(LAST_END, activity.getId());
                activity.addListener(ExecutionListener.EVENTNAME_START, reached);
            }
            rememberEndEvents(activity);
        }
    }
}
