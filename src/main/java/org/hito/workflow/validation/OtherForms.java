package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * Finds the forms of other BPMN processes whose answers a given process can read: those submitted before it starts, and
 * those in the processes that it calls.
 */
final class OtherForms {

    private static final String REGISTRATION = "register-initiative";

    /** @param ofInitiative whether the form is answered for the initiative, whatever the reading process is about */
    record Form(String id, String path, boolean ofInitiative) {}

    private final Map<String, byte[]> files;
    private final Map<String, Optional<FlowIndex>> models = new HashMap<>();

    OtherForms(Map<String, byte[]> files) {
        this.files = files;
    }

    /** The registration, and the steps that can come before the process starts: in its callers, or in the creation. */
    Set<Form> before(String process) {
        return before(process, new HashSet<>());
    }

    /** The steps of the process that an element calls, and of the processes that it calls in turn. */
    Set<Form> calledBy(FlowNode call) {
        return within(StandardSteps.behaviour(call), false, new HashSet<>());
    }

    private Set<Form> before(String process, Set<String> seen) {
        Set<Form> forms = new LinkedHashSet<>();
        if (!seen.add(process)) {
            return forms;
        }
        List<String> callers = callers(process);
        if (callers.isEmpty()) {
            forms.add(new Form(REGISTRATION, "forms/creation/" + REGISTRATION + ".form", true));
            if (!process.equals(MethodCheck.LIFE)) {
                forms.addAll(within(MethodCheck.LIFE, true, new HashSet<>()));
            }
        }
        for (String caller : callers) {
            forms.addAll(before(ModelFiles.id(caller), seen));
            index(caller)
                    .ifPresent(index -> index.nodes().stream()
                            .filter(step -> index.after(step.id(), it -> false).stream()
                                    .anyMatch(it -> index.behaviour(it).equals(process)))
                            .forEach(it -> forms.addAll(of(caller, it.element(), false, new HashSet<>()))));
        }
        return forms;
    }

    private Set<Form> within(String process, boolean ofInitiative, Set<String> seen) {
        Set<Form> forms = new LinkedHashSet<>();
        if (TaskAssignment.isExtensible(process) && seen.add(process)) {
            ModelFiles.process(process, files)
                    .ifPresent(file -> index(file)
                            .ifPresent(index -> index.nodes()
                                    .forEach(it -> forms.addAll(of(file, it.element(), ofInitiative, seen)))));
        }
        return forms;
    }

    private Set<Form> of(String file, FlowNode node, boolean ofInitiative, Set<String> seen) {
        if (node instanceof UserTask task && task.getLoopCharacteristics() == null) {
            return Set.of(new Form(ModelFiles.formRef(task), ModelFiles.formPath(file, task), ofInitiative));
        }
        return node instanceof CallActivity ? within(StandardSteps.behaviour(node), ofInitiative, seen) : Set.of();
    }

    private List<String> callers(String process) {
        Pattern call = Pattern.compile("calledElement\\s*=\\s*[\"']" + Pattern.quote(process) + "[\"']");
        return files.keySet().stream()
                .filter(it -> it.endsWith(".bpmn") && TaskAssignment.isExtensible(ModelFiles.id(it)))
                .filter(it -> call.matcher(new String(files.get(it), UTF_8)).find())
                .sorted()
                .toList();
    }

    /** Empty for a damaged file, which its own check reports. */
    private Optional<FlowIndex> index(String file) {
        return models.computeIfAbsent(file, it -> {
            try {
                return Optional.of(new FlowIndex(ConnectedModel.read(Objects.requireNonNull(files.get(it)))));
            } catch (RuntimeException damaged) {
                return Optional.empty();
            }
        });
    }
}
