package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/** Validates the user tasks of a chamber's BPMN model: their position, assignees and due dates. */
public final class AssignmentCheck {

    private static final Pattern GROUP_KEY = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,39}");

    /** The rules on conflicts of interest choose who fills in these forms. */
    private static final Set<String> GATE_DECISIONS = Set.of("decide-gate", "decide-unmet");

    private AssignmentCheck() {}

    static void check(String file, BpmnModelInstance model, List<ModelFault> faults) {
        String process = ModelFiles.id(file);
        Set<String> forms = new HashSet<>();
        for (UserTask task : model.getModelElementsByType(UserTask.class)) {
            TaskAssignment assignment = TaskAssignment.of(task);
            String id = task.getId();
            if (assignment.candidates().isEmpty()) {
                faults.add(ModelFault.error(file, id, "unassigned", roles(process)));
            }
            if (!TaskAssignment.isExtensible(process)) {
                continue;
            }
            checkGroups(file, id, assignment.groups(), faults);
            if (!assignment.dueDate().isEmpty() && assignment.workingDays() == null) {
                faults.add(ModelFault.warning(
                        file, id, "due-date", assignment.dueDate(), TaskAssignment.MAX_WORKING_DAYS));
            }
            if (GATE_DECISIONS.contains(assignment.form())
                    && !(assignment.includesDirector()
                            && assignment.groups().size() == 1
                            && assignment.differentFrom().isEmpty())) {
                faults.add(ModelFault.warning(file, id, "gate-decider"));
            }
            if (assignment.groups().contains(RequestModel.REQUESTER)
                    && TaskAssignment.isOwn(process)
                    && RequestModel.of(model).isEmpty()) {
                faults.add(
                        ModelFault.notice(file, id, "role-not-held", RequestModel.REQUESTER, roles(MethodCheck.LIFE)));
            }
            assignment.differentFrom().stream()
                    .filter(it -> it.equals(id)
                            || ModelFiles.withForms(model).stream()
                                    .noneMatch(other -> other.getId().equals(it)))
                    .forEach(it -> faults.add(ModelFault.warning(file, id, "different-from", it)));
            if (followsHoldOrWithdrawal(task)) {
                faults.add(ModelFault.warning(file, id, "step-in-hold"));
            }
            if (process.startsWith(MethodCheck.PHASE) && !forms.add(assignment.form())) {
                faults.add(ModelFault.notice(file, id, "form-used-twice", assignment.form()));
            }
        }
    }

    /** Compares the user tasks with those of the shipped file, if there is one. The steps of creation can be assigned freely. */
    static void checkFixedSteps(
            String file, BpmnModelInstance model, byte @Nullable [] shipped, List<ModelFault> faults) {
        String process = ModelFiles.id(file);
        boolean free = process.startsWith(MethodCheck.PHASE) || process.equals(MethodCheck.LIFE);
        BpmnModelInstance standard = shipped == null || free ? null : ProcessCheck.read(file, shipped, faults);
        if (standard == null) {
            return;
        }
        if (TaskAssignment.isExtensible(process)) {
            checkTeamSteps(file, model, standard, faults);
        } else {
            checkUnchanged(file, model, standard, faults);
        }
    }

    /** The standard forms of the founding, the year and projects need the permissions of their standard roles. */
    private static void checkTeamSteps(
            String file, BpmnModelInstance model, BpmnModelInstance standard, List<ModelFault> faults) {
        Map<String, Set<String>> rolesByForm = new HashMap<>();
        standard.getModelElementsByType(UserTask.class).stream()
                .map(TaskAssignment::of)
                .filter(it -> !GATE_DECISIONS.contains(it.form()))
                .forEach(it -> rolesByForm
                        .computeIfAbsent(it.form(), form -> new TreeSet<>())
                        .addAll(it.groups()));
        for (UserTask task : model.getModelElementsByType(UserTask.class)) {
            TaskAssignment assignment = TaskAssignment.of(task);
            Set<String> roles = rolesByForm.get(assignment.form());
            if (roles != null
                    && !(assignment.person().isEmpty()
                            && roles.containsAll(assignment.groups())
                            && assignment.differentFrom().isEmpty())) {
                faults.add(ModelFault.warning(file, task.getId(), "team-step", String.join(", ", roles)));
            }
        }
    }

    private static void checkUnchanged(
            String file, BpmnModelInstance model, BpmnModelInstance standard, List<ModelFault> faults) {
        for (UserTask task : model.getModelElementsByType(UserTask.class)) {
            if (!(standard.getModelElementById(task.getId()) instanceof UserTask original)) {
                faults.add(ModelFault.warning(file, task.getId(), "process-not-extensible"));
                continue;
            }
            TaskAssignment assignment = TaskAssignment.of(task);
            List<String> roles = TaskAssignment.of(original).groups();
            if (!TaskAssignment.ROLES.containsAll(assignment.groups())) {
                faults.add(ModelFault.error(file, task.getId(), "assignment-fixed", String.join(",", roles)));
            } else if (!assignment.equals(new TaskAssignment(assignment.form(), roles, "", "", List.of()))) {
                faults.add(ModelFault.warning(file, task.getId(), "assignment-fixed", String.join(",", roles)));
            }
        }
    }

    static void checkGroups(String file, String element, List<String> groups, List<ModelFault> faults) {
        String process = ModelFiles.id(file);
        for (String group : groups) {
            if (!GROUP_KEY.matcher(group).matches()) {
                faults.add(ModelFault.error(file, element, "group-key", group));
            } else if (TaskAssignment.ROLES.contains(group)
                    && !TaskAssignment.rolesIn(process).contains(group)) {
                faults.add(ModelFault.notice(file, element, "role-not-held", group, roles(process)));
            }
        }
    }

    /** In the extensible processes, only a hold or a withdrawal starts a subprocess by a message. */
    private static boolean followsHoldOrWithdrawal(ModelElementInstance element) {
        return element.getParentElement() instanceof SubProcess parent
                && (followsHoldOrWithdrawal(parent)
                        || parent.getChildElementsByType(StartEvent.class).stream()
                                .anyMatch(it -> !it.getChildElementsByType(MessageEventDefinition.class)
                                        .isEmpty()));
    }

    private static String roles(String process) {
        return String.join(", ", TaskAssignment.rolesIn(process));
    }

    /**
     * Returns warnings about groups and people that are not available. They need the database, so they are not part of the
     * main check.
     */
    public static List<ModelFault> unavailable(
            Map<String, byte[]> files, Predicate<String> groupExists, Predicate<String> personExists) {
        List<ModelFault> notices = new ArrayList<>();
        files.forEach((file, content) -> {
            BpmnModelInstance model =
                    file.endsWith(".bpmn") ? ProcessCheck.read(file, content, new ArrayList<>()) : null;
            if (model == null) {
                return;
            }
            BiConsumer<String, List<String>> checkGroups = (element, names) -> names.stream()
                    .filter(it -> !TaskAssignment.ROLES.contains(it) && !groupExists.test(it))
                    .forEach(it -> notices.add(ModelFault.notice(file, element, "group-unknown", it)
                            .namedIn(model)));
            RequestModel.of(model).ifPresent(it -> checkGroups.accept(ModelFiles.id(file), it.starters()));
            for (UserTask task : model.getModelElementsByType(UserTask.class)) {
                TaskAssignment assignment = TaskAssignment.of(task);
                if (assignment.person().isEmpty()) {
                    checkGroups.accept(task.getId(), assignment.groups());
                } else if (!personExists.test(assignment.person())) {
                    notices.add(ModelFault.notice(file, task.getId(), "person-unknown", assignment.person())
                            .namedIn(model));
                }
            }
            model.getModelElementsByType(ServiceTask.class)
                    .forEach(it ->
                            checkGroups.accept(it.getId(), ReminderTask.of(it).recipients()));
        });
        return notices;
    }
}
