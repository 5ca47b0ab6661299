package org.hito.workflow.validation;

import java.util.List;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.core.variable.mapping.value.ParameterValueProvider;
import org.camunda.bpm.engine.impl.form.FormDefinition;
import org.camunda.bpm.engine.impl.pvm.PvmTransition;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.jspecify.annotations.Nullable;
import org.xml.sax.helpers.AttributesImpl;
import org.xml.sax.helpers.LocatorImpl;

/** Camunda's parser for one BPMN file, with defaults for what a drawing may leave out, and without the settings that Hito ignores. */
public final class ModelParse extends BpmnParse {

    /** For a model that sets none. Hito archives the history and never lets the engine delete it. */
    public static final String TIME_TO_LIVE = "P3650D";

    private static final String INPUT = "loopDataInputRef";

    public ModelParse(BpmnParser parser) {
        super(parser);
    }

    /** The engine rejects a marker without a collection, which is how a {@link MemberStep} is drawn. */
    @Override
    public @Nullable ScopeImpl parseMultiInstanceLoopCharacteristics(Element activity, ScopeImpl scope) {
        Element loop = activity.element("multiInstanceLoopCharacteristics");
        if (loop != null
                && activity.getTagName().equals("userTask")
                && loop.attributeNS(CAMUNDA_BPMN_EXTENSIONS_NS, "collection") == null
                && loop.element("loopCardinality") == null
                && loop.element(INPUT) == null) {
            Element input = new Element(loop.getUri(), INPUT, INPUT, new AttributesImpl(), new LocatorImpl());
            input.appendText(MemberStep.COLLECTION);
            loop.add(input);
        }
        return super.parseMultiInstanceLoopCharacteristics(activity, scope);
    }

    /** A task always gets the form of its own release, so it needs no binding. */
    @Override
    protected FormDefinition parseFormDefinition(Element node) {
        String form = node.attributeNS(CAMUNDA_BPMN_EXTENSIONS_NS, "formRef");
        if (form == null || node.attributeNS(CAMUNDA_BPMN_EXTENSIONS_NS, "formRefBinding") != null) {
            return super.parseFormDefinition(node);
        }
        FormDefinition definition = new FormDefinition();
        definition.setCamundaFormDefinitionKey(expressionManager.createExpression(form));
        definition.setCamundaFormDefinitionBinding("deployment");
        return definition;
    }

    /** The only flow without a condition is the default. The engine would take it before the conditions that are listed after it. */
    @Override
    public void validateExclusiveGateway(ActivityImpl gateway) {
        List<PvmTransition> plain = gateway.getOutgoingTransitions().stream()
                .filter(it -> it.getProperty(PROPERTYNAME_CONDITION) == null)
                .toList();
        if (gateway.getProperty("default") == null
                && plain.size() == 1
                && gateway.getOutgoingTransitions().size() > 1) {
            gateway.setProperty("default", plain.get(0).getId());
        }
        super.validateExclusiveGateway(gateway);
    }

    /** Between two user tasks, nothing waits for a background job. */
    @Override
    protected boolean isAsyncBefore(Element element) {
        return false;
    }

    @Override
    protected boolean isAsyncAfter(Element element) {
        return false;
    }

    /** Jobs and external tasks are done in the order in which they become due. */
    @Override
    protected @Nullable ParameterValueProvider parsePriority(Element element, String attribute) {
        return null;
    }
}
