package org.hito.workflow.logic;

import java.util.Objects;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.VariableScope;
import org.camunda.bpm.engine.impl.bpmn.behavior.CallableElementActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.core.model.BaseCallableElement.CallableElementBinding;
import org.camunda.bpm.engine.impl.core.model.CallableElement;
import org.camunda.bpm.engine.impl.core.model.CallableElementParameter;
import org.camunda.bpm.engine.impl.core.variable.mapping.value.ConstantValueProvider;
import org.camunda.bpm.engine.impl.core.variable.mapping.value.ParameterValueProvider;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.hito.workflow.validation.TaskAssignment;

/**
 * A BPMN parse listener for call activities that call a chamber-defined process. It passes on the caller's business key and
 * initiative, and binds the call to the same deployment.
 */
final class CustomCallActivityListener extends AbstractBpmnParseListener {

    private static final String INITIATIVE = "initiativeId";

    @Override
    public void parseCallActivity(Element element, ScopeImpl scope, ActivityImpl activity) {
        if (!TaskAssignment.isOwn(Objects.toString(element.attribute("calledElement"), ""))
                || !(activity.getActivityBehavior() instanceof CallableElementActivityBehavior behavior)) {
            return;
        }
        CallableElement call = behavior.getCallableElement();
        call.setBinding(CallableElementBinding.DEPLOYMENT);
        if (call.getBusinessKeyValueProvider() == null) {
            call.setBusinessKeyValueProvider(new CallersKey());
        }
        CallableElementParameter initiative = new CallableElementParameter();
        initiative.setSourceValueProvider(new ConstantValueProvider(INITIATIVE));
        initiative.setTarget(INITIATIVE);
        call.addInput(initiative);
    }

    private record CallersKey() implements ParameterValueProvider {

        @Override
        public Object getValue(VariableScope caller) {
            return ((DelegateExecution) caller).getProcessBusinessKey();
        }

        @Override
        public boolean isDynamic() {
            return true;
        }
    }
}
