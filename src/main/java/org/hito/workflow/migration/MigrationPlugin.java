package org.hito.workflow.migration;

import java.util.List;
import org.camunda.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.migration.instance.MigratingActivityInstance;
import org.camunda.bpm.engine.impl.migration.validation.activity.SupportedActivityValidator;
import org.camunda.bpm.engine.impl.migration.validation.instance.NoUnmappedLeafInstanceValidator;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.hito.workflow.engine.ParseListeners;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Prepares the engine for catch-up tasks, and for instances whose only open step the new model has removed. */
@Component
class MigrationPlugin extends AbstractProcessEnginePlugin {

    static {
        // The engine migrates only activities whose behaviour has exactly one of these classes.
        SupportedActivityValidator.SUPPORTED_ACTIVITY_BEHAVIORS.addAll(List.of(
                CatchUpBehavior.OfTask.class,
                CatchUpBehavior.OfBoundaryEvent.class,
                CatchUpBehavior.OfSubProcess.class));
    }

    private final CatchUpBehavior catchUp;

    /** The tasks are looked up late, because the engine is created first. */
    MigrationPlugin(ObjectProvider<CatchUpTasks> tasks) {
        this.catchUp = new CatchUpBehavior(tasks::getObject);
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        ParseListeners.add(engine, new AbstractBpmnParseListener() {
            @Override
            public void parseUserTask(Element element, ScopeImpl scope, ActivityImpl activity) {
                if (activity.getActivityBehavior() instanceof UserTaskActivityBehavior standard) {
                    activity.setActivityBehavior(catchUp.new OfTask(standard));
                }
            }

            @Override
            public void parseSubProcess(Element element, ScopeImpl scope, ActivityImpl activity) {
                if (!activity.isTriggeredByEvent()) {
                    activity.setActivityBehavior(catchUp.new OfSubProcess());
                }
            }

            @Override
            public void parseBoundaryEvent(Element element, ScopeImpl scope, ActivityImpl activity) {
                activity.setActivityBehavior(catchUp.new OfBoundaryEvent());
            }
        });
    }

    @Override
    public void postInit(ProcessEngineConfigurationImpl engine) {
        engine.getMigratingActivityInstanceValidators()
                .replaceAll(it -> it instanceof NoUnmappedLeafInstanceValidator ? new EmptyInstanceAllowed() : it);
    }

    /** Such an instance has no token while its definition changes. It gets one in the same transaction. */
    private static final class EmptyInstanceAllowed extends NoUnmappedLeafInstanceValidator {

        @Override
        protected boolean isInvalid(MigratingActivityInstance instance) {
            return instance.getParent() != null && super.isInvalid(instance);
        }
    }
}
