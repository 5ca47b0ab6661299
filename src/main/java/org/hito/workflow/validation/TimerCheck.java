package org.hito.workflow.validation;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Validates the timers in a chamber's BPMN model, and the reminder tasks that they trigger. */
final class TimerCheck {

    private static final int MAX_REPETITIONS = 100;

    /** ISO 8601, and longer than zero. */
    private static final String DURATION =
            "P(?=.*[1-9])(\\d{1,3}W|(\\d{1,2}Y)?(\\d{1,3}M)?(\\d{1,5}D)?(T(?=\\d)(\\d{1,6}H)?(\\d{1,7}M)?(\\d{1,9}S)?)?)";

    private static final Pattern CYCLE = Pattern.compile("R([1-9]\\d{0,2})?/(" + DURATION + ")");
    private static final String A_DAY_OR_MORE = "P[^T]*[1-9].*";

    /** Anything that earlier releases accepted in a folder. */
    private static final String TOLERATED = "P(\\d+[YMWD])*(T(\\d+[HMS])+)?";

    /** Replanning a milestone moves the timer with this id. */
    private static final String PLANNED_DATE_EVENT = "StartEvent_PlannedDatePassed";

    private TimerCheck() {}

    static void check(String file, BpmnModelInstance model, Vocabulary vocabulary, List<ModelFault> faults) {
        for (TimerEventDefinition timer : model.getModelElementsByType(TimerEventDefinition.class)) {
            fault(file, timer, vocabulary).ifPresent(faults::add);
        }
        model.getModelElementsByType(ServiceTask.class).forEach(it -> checkReminder(file, it, faults));
    }

    private static Optional<ModelFault> fault(String file, TimerEventDefinition timer, Vocabulary vocabulary) {
        ModelElementInstance event = timer.getParentElement();
        String id = Objects.toString(event.getAttributeValue("id"), "");
        String when = timer.getTextContent().strip();
        if (event instanceof StartEvent && !(event.getParentElement() instanceof SubProcess)) {
            return Optional.of(ModelFault.error(file, id, "timer-starts-process"));
        }
        if (vocabulary.expressions().contains(when)
                && when.endsWith(".of(execution)}")
                && timer.getTimeDuration() == null) {
            return Optional.empty();
        }
        if (timer.getTimeCycle() != null && isCycle(when)) {
            if (!canRepeat(event)) {
                return Optional.of(ModelFault.error(file, id, "cycle-fires-once"));
            }
        } else if (timer.getTimeDuration() == null || !when.matches(DURATION)) {
            return Optional.of(
                    when.matches(TOLERATED) || vocabulary.expressions().contains(when)
                            ? ModelFault.warning(file, id, "timer", when, MAX_REPETITIONS)
                            : ModelFault.error(file, id, "timer", when, MAX_REPETITIONS));
        }
        return id.equals(PLANNED_DATE_EVENT)
                ? Optional.of(ModelFault.warning(file, id, "planned-date-timer"))
                : Optional.empty();
    }

    private static boolean isCycle(String when) {
        Matcher cycle = CYCLE.matcher(when);
        return cycle.matches()
                && (cycle.group(1) == null
                        ? cycle.group(2).matches(A_DAY_OR_MORE)
                        : Integer.parseInt(cycle.group(1)) <= MAX_REPETITIONS);
    }

    private static boolean canRepeat(ModelElementInstance event) {
        return (event instanceof BoundaryEvent boundary && !boundary.cancelActivity())
                || (event instanceof StartEvent start && !start.isInterrupting());
    }

    private static void checkReminder(String file, ServiceTask task, List<ModelFault> faults) {
        String delegate = task.getCamundaDelegateExpression();
        if (ReminderTask.borrowsDelegate(task)) {
            faults.add(ModelFault.notice(file, task.getId(), "use-standard-reminder", delegate, Vocabulary.REMINDER));
        } else if (Vocabulary.REMINDER.equals(delegate)) {
            if (TaskAssignment.isExtensible(ModelFiles.id(file))) {
                AssignmentCheck.checkGroups(
                        file, task.getId(), ReminderTask.of(task).recipients(), faults);
            } else {
                faults.add(ModelFault.error(file, task.getId(), "process-not-extensible"));
            }
        }
    }
}
