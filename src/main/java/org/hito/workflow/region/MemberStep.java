package org.hito.workflow.region;

import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.jspecify.annotations.Nullable;
import org.xml.sax.helpers.AttributesImpl;
import org.xml.sax.helpers.LocatorImpl;

/**
 * Recognises and parses a user task that every member of the assigned group must complete. In BPMN it has the multi-instance
 * marker, with no collection and no cardinality.
 */
public final class MemberStep {

    /** The collection that the engine is given for such a task. No model can use a name with a dot. */
    public static final String COLLECTION = "step.members";

    private static final String INPUT = "loopDataInputRef";

    private MemberStep() {}

    public static boolean is(FlowNode node) {
        return node instanceof UserTask task
                && task.getLoopCharacteristics() instanceof MultiInstanceLoopCharacteristics loop
                && loop.getCamundaCollection() == null
                && loop.getLoopCardinality() == null;
    }

    /** The engine's own parser rejects a marker without a collection, so this one adds {@link #COLLECTION}. */
    public static BpmnParse parse(BpmnParser parser) {
        return new BpmnParse(parser) {
            @Override
            public @Nullable ScopeImpl parseMultiInstanceLoopCharacteristics(Element activity, ScopeImpl scope) {
                Element loop = activity.element("multiInstanceLoopCharacteristics");
                if (loop != null
                        && activity.getTagName().equals("userTask")
                        && loop.attributeNS(CAMUNDA_BPMN_EXTENSIONS_NS, "collection") == null
                        && loop.element("loopCardinality") == null
                        && loop.element(INPUT) == null) {
                    Element input = new Element(loop.getUri(), INPUT, INPUT, new AttributesImpl(), new LocatorImpl());
                    input.appendText(COLLECTION);
                    loop.add(input);
                }
                return super.parseMultiInstanceLoopCharacteristics(activity, scope);
            }
        };
    }
}
