package org.hito.workflow.validation;

import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.hito.workflow.validation.Marking.Result;

/**
 * Defines where a chamber must not add a task, a timer or an external task to a BPMN model. While the process waited there,
 * Hito's stored data would disagree with it.
 */
public final class WaitRules {

    /** These open a matter that the next step takes to a council. */
    private static final Set<String> SUBMISSIONS = Set.of("${submitPlanDelegate}", "report-year");

    private static final String CLOSING = "close-in-order";

    private WaitRules() {}

    /** Whether another step may directly follow the standard task that has this form. */
    public static boolean allowsStepAfter(String form) {
        return !SUBMISSIONS.contains(form) && !form.equals(CLOSING);
    }

    /** The key of the message that forbids waiting after this result of a standard step, if any. */
    static Optional<String> objection(String process, FlowIndex index, Result last) {
        if (!TaskAssignment.isExtensible(process)) {
            return Optional.of("process-not-extensible");
        }
        if (last.equals(Result.NONE)) {
            return Optional.empty();
        }
        if (last.step().isEmpty()) {
            return Optional.of("wait-before-entry")
                    .filter(it -> process.startsWith(MethodCheck.PHASE) || process.equals("project-stage"));
        }
        String step = index.behaviour(last.step());
        if (SUBMISSIONS.contains(step)
                || is(last, "advised", true)
                || is(last, "decider", "COUNCIL")
                || is(last, "decider", "ADVISED")) {
            return Optional.of("wait-after-submission");
        }
        boolean ended = step.equals(CLOSING) || process.equals(MethodCheck.LIFE) && is(last, "resolution", "REJECTED");
        boolean heldOrWithdrawn = index.node(last.step()).element().getParentElement() instanceof SubProcess parent
                && parent.triggeredByEvent();
        return Optional.of("wait-after-end").filter(it -> ended || heldOrWithdrawn);
    }

    private static boolean is(Result result, String variable, Object value) {
        return result.value(variable).filter(value::equals).isPresent();
    }
}
