package org.hito.workflow.task.routing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.VariableScope;
import org.camunda.bpm.engine.impl.bpmn.behavior.MultiInstanceActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.el.FixedValue;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.hito.workflow.engine.ParseListeners;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.validation.MemberStep;
import org.hito.workflow.validation.ModelParse;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * A Camunda plugin that creates one task per person for a {@link MemberStep}, which every member of a group must complete.
 * Beans are looked up lazily, because the engine is created first.
 */
@Component
class MemberStepPlugin extends AbstractProcessEnginePlugin {

    private static final String MEMBER = "step.member";

    /** Placeholder member for the single task of a step that has no members. That task is routed like any other. */
    private static final String NOBODY = "";

    private final ObjectProvider<TaskRouter> routers;
    private final ObjectProvider<TaskAssignments> assignments;

    MemberStepPlugin(ObjectProvider<TaskRouter> routers, ObjectProvider<TaskAssignments> assignments) {
        this.routers = routers;
        this.assignments = assignments;
    }

    /** The person whose task an execution has. Empty for any other kind of step. */
    static Optional<UUID> member(ExecutionEntity execution) {
        return execution.getActivity().isMultiInstance()
                        && execution.getVariable(MEMBER) instanceof String id
                        && !id.equals(NOBODY)
                ? Optional.of(UUID.fromString(id))
                : Optional.empty();
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setBpmnParseFactory(ModelParse::new);
        ParseListeners.add(engine, new AbstractBpmnParseListener() {
            @Override
            public void parseMultiInstanceLoopCharacteristics(Element task, Element marker, ActivityImpl body) {
                if (body.getActivityBehavior() instanceof MultiInstanceActivityBehavior loop
                        && MemberStep.COLLECTION.equals(loop.getCollectionVariable())) {
                    loop.setCollectionElementVariable(MEMBER);
                    loop.setCollectionExpression(new Members(task.attribute("id")));
                }
            }
        });
    }

    private List<String> members(ExecutionEntity execution, String element) {
        TaskRouter router = routers.getObject();
        ExecutionEntity owner = TaskRouter.owner(execution);
        String process = owner.getProcessDefinition().getKey();
        String businessKey = owner.getProcessBusinessKey();
        String partOf = router.module(process).partOf(process, businessKey);
        String definition = execution.getProcessDefinitionId();
        TaskAssignment assignment = assignments.getObject().of(definition, element, "");
        TaskScope scope = router.module(partOf).scope(partOf, businessKey);
        Set<UUID> excluded = router.excluded(definition, element, assignment.form(), businessKey, scope);
        TaskRouter.Route route = router.route(partOf, businessKey, element, null, assignment, scope, excluded);
        List<String> members = router.holders(route.audience()).stream()
                .map(UUID::toString)
                .sorted()
                .toList();
        return members.isEmpty() || route.routing() == TaskRow.Routing.FALLBACK ? List.of(NOBODY) : members;
    }

    private final class Members extends FixedValue {

        private final String element;

        Members(String element) {
            super(MemberStep.COLLECTION);
            this.element = element;
        }

        @Override
        public Object getValue(VariableScope scope) {
            return members((ExecutionEntity) scope, element);
        }
    }
}
