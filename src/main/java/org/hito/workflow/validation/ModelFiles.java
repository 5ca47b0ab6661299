package org.hito.workflow.validation;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Helpers that relate the id of a process, decision table or form to its file, which is named after that id. */
public final class ModelFiles {

    private ModelFiles() {}

    public static String id(String file) {
        return StringUtils.stripFilenameExtension(file.substring(file.lastIndexOf('/') + 1));
    }

    /** The path of a form, spelled like its id if the two differ only in capitals. Any other path is returned as it is. */
    public static String spelledLikeId(String file, byte[] content) {
        return Optional.of(content)
                .filter(it -> file.endsWith(".form"))
                .flatMap(ModelFiles::formId)
                .filter(id(file)::equalsIgnoreCase)
                .map(id -> file.substring(0, file.lastIndexOf('/') + 1) + id + ".form")
                .orElse(file);
    }

    /** Empty for a malformed form, which the check reports later. */
    public static Optional<String> formId(byte[] content) {
        try {
            return JsonMapper.shared().readTree(content).path("id").stringValueOpt();
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }

    /** Whether a BPMN file shows the form. It may be malformed, so its text is searched. */
    public static boolean usesForm(byte[] process, String form) {
        return hasAttribute(process, "formRef", form);
    }

    static boolean calls(byte[] process, String called) {
        return hasAttribute(process, "calledElement", called);
    }

    private static boolean hasAttribute(byte[] xml, String name, String value) {
        String text = new String(xml, StandardCharsets.UTF_8);
        return text.contains(name + "=\"" + value + "\"") || text.contains(name + "='" + value + "'");
    }

    /** The id of the form of a user task or start event. Empty if it has none. */
    static String formRef(FlowNode node) {
        return Objects.toString(node.getAttributeValueNs(BpmnModelConstants.CAMUNDA_NS, "formRef"), "");
    }

    /** The path of an element's form, which is in the folder of the same name as that of its process. */
    static String formPath(String processFile, FlowNode node) {
        return processFile.replaceFirst("^bpmn/(.*)/.*$", "forms/$1/") + formRef(node) + ".form";
    }

    /** The user tasks of a process, and the start event of a request. */
    static List<FlowNode> withForms(BpmnModelInstance model) {
        boolean request = RequestModel.of(model).isPresent();
        return model.getModelElementsByType(FlowNode.class).stream()
                .filter(it -> it instanceof UserTask
                        || request && it instanceof StartEvent && !formRef(it).isEmpty())
                .toList();
    }

    /** The path of the process with this id. */
    static Optional<String> process(String id, Map<String, byte[]> files) {
        return files.keySet().stream()
                .filter(it -> it.endsWith("/" + id + ".bpmn"))
                .findFirst();
    }

    /** The name of a model's process, or else its id. */
    public static String processName(byte[] model) {
        return ConnectedModel.read(model).getModelElementsByType(Process.class).stream()
                .map(it -> it.getName() == null ? it.getId() : it.getName())
                .findFirst()
                .orElse("");
    }
}
