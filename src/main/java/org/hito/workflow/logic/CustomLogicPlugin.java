package org.hito.workflow.logic;

import java.util.Map;
import java.util.Objects;
import org.camunda.bpm.engine.delegate.VariableScope;
import org.camunda.bpm.engine.impl.bpmn.behavior.DmnBusinessRuleTaskActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.ExternalTaskActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.TaskActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.el.Expression;
import org.camunda.bpm.engine.impl.el.ReadOnlyMapELResolver;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityExecution;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.camunda.bpm.engine.spring.SpringExpressionManager;
import org.camunda.bpm.engine.spring.SpringProcessEngineConfiguration;
import org.camunda.bpm.impl.juel.jakarta.el.CompositeELResolver;
import org.camunda.bpm.impl.juel.jakarta.el.ELContext;
import org.camunda.bpm.impl.juel.jakarta.el.ELResolver;
import org.camunda.bpm.spring.boot.starter.configuration.Ordering;
import org.camunda.bpm.spring.boot.starter.configuration.impl.AbstractCamundaConfiguration;
import org.hito.workflow.engine.ParseListeners;
import org.hito.workflow.validation.MemberCondition;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * A Camunda plugin that lets {@link CustomLogicEvaluator} evaluate a chamber's own decision tables and variables. It looks that bean up
 * lazily, because the engine is created first.
 */
@Component
@Order(Ordering.DEFAULT_ORDER + 3)
class CustomLogicPlugin extends AbstractCamundaConfiguration {

    private final ApplicationContext application;

    CustomLogicPlugin(ApplicationContext application) {
        this.application = application;
    }

    @Override
    public void preInit(SpringProcessEngineConfiguration engine) {
        engine.setCacheFactory(new ConnectedModelCacheFactory());
        // The default manager was created before EngineSettings limited the beans, and would resolve all of them.
        engine.setExpressionManager(
                new SpringExpressionManager(application, Objects.requireNonNull(engine.getBeans())) {
                    @Override
                    public Expression createExpression(String expression) {
                        return super.createExpression(MemberCondition.rewrite(expression));
                    }

                    @Override
                    protected ELResolver createElResolver() {
                        CompositeELResolver resolvers = new CompositeELResolver();
                        resolvers.add(super.createElResolver());
                        resolvers.add(new OwnVariableResolver());
                        return resolvers;
                    }
                });
        ParseListeners.add(engine, new CustomCallActivityListener());
        ParseListeners.add(engine, new AbstractBpmnParseListener() {
            @Override
            public void parseProcess(Element element, ProcessDefinitionEntity process) {
                removeWorkerMappings(process);
            }

            @Override
            public void parseBusinessRuleTask(Element element, ScopeImpl scope, ActivityImpl activity) {
                if (activity.getActivityBehavior() instanceof DmnBusinessRuleTaskActivityBehavior) {
                    activity.setActivityBehavior(new OwnRuleTask());
                }
            }
        });
    }

    /** Hito applies the mappings of external tasks itself, so that the engine stores no copy of an answer. */
    private static void removeWorkerMappings(ScopeImpl scope) {
        for (ActivityImpl activity : scope.getActivities()) {
            if (activity.getActivityBehavior() instanceof ExternalTaskActivityBehavior) {
                activity.setIoMapping(null);
            }
            removeWorkerMappings(activity);
        }
    }

    private CustomLogicEvaluator logic() {
        return application.getBean(CustomLogicEvaluator.class);
    }

    /** Comes last, so an answer can never hide one of Hito's variables or beans. */
    private final class OwnVariableResolver extends ReadOnlyMapELResolver {

        OwnVariableResolver() {
            super(Map.of());
        }

        @Override
        public @Nullable Object getValue(ELContext context, @Nullable Object base, Object property) {
            if (base == null
                    && property instanceof String name
                    && context.getContext(VariableScope.class) instanceof ExecutionEntity execution
                    && logic().supplies(execution, name)) {
                Object value = logic().value(execution, name);
                context.setPropertyResolved(true);
                return value;
            }
            return null;
        }
    }

    private final class OwnRuleTask extends TaskActivityBehavior {

        @Override
        protected void performExecution(ActivityExecution execution) {
            logic().runRuleTask((ExecutionEntity) execution);
            leave(execution);
        }
    }
}
