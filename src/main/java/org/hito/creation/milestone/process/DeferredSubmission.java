package org.hito.creation.milestone.process;

import java.util.Objects;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.ExecutionListener;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.pvm.PvmActivity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.hito.creation.milestone.CompileDossier;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.workflow.engine.ParseListeners;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Delays the submission of a milestone until its vote opens, if the chamber has added steps of its own to the BPMN model
 * between the end of the phase and the vote. The dossier then includes those steps. Beans are looked up late, because the
 * engine is created before them.
 */
@Component
class DeferredSubmission extends AbstractProcessEnginePlugin {

    static final String ITEM = "itemId";

    private static final String OPENS_VOTE = "hitoOpensVote";

    private final ObjectProvider<CompileDossier> compileDossier;
    private final ObjectProvider<Initiatives> initiatives;

    DeferredSubmission(ObjectProvider<CompileDossier> compileDossier, ObjectProvider<Initiatives> initiatives) {
        this.compileDossier = compileDossier;
        this.initiatives = initiatives;
    }

    static boolean opensVote(PvmActivity activity) {
        return activity.getProperty(OPENS_VOTE) != null;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        ParseListeners.add(engine, new Attach());
    }

    private void submitIfDeferred(DelegateExecution execution) {
        if (execution.getVariable(ITEM) == null) {
            UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
            Phase phase = Objects.requireNonNull(
                    initiatives.getObject().get(initiative).phase());
            execution.setVariable(
                    ITEM, compileDossier.getObject().execute(initiative, phase).toString());
        }
    }

    private class Attach extends AbstractBpmnParseListener {

        @Override
        public void parseCallActivity(Element element, ScopeImpl scope, ActivityImpl activity) {
            String process = ((ProcessDefinitionEntity) activity.getProcessDefinition()).getKey();
            if (PhaseModels.LIFECYCLE.equals(process)
                    && "council-approval".equals(element.attribute("calledElement"))) {
                activity.setProperty(OPENS_VOTE, true);
                activity.addBuiltInListener(ExecutionListener.EVENTNAME_START, (ExecutionListener)
                        DeferredSubmission.this::submitIfDeferred);
            }
        }
    }
}
