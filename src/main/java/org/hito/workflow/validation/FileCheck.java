package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.instance.Process;

/**
 * Validates the model and form files that a chamber has added. Their names, and those of the processes that users can
 * start, must be unique. It also reports files that no process uses.
 */
final class FileCheck {

    private FileCheck() {}

    static void check(Map<String, byte[]> shipped, Map<String, byte[]> all, List<ModelFault> faults) {
        List<byte[]> models = all.entrySet().stream()
                .filter(it -> it.getKey().endsWith(".bpmn"))
                .map(Map.Entry::getValue)
                .toList();
        Map<String, String> requests = new TreeMap<>();
        all.forEach((file, content) -> {
            if (file.endsWith(".bpmn") && !shipped.containsKey(file)) {
                requestName(file, content).ifPresent(it -> requests.put(file, it));
            }
        });
        for (String file : all.keySet()) {
            if (shipped.containsKey(file)
                    || faults.stream().anyMatch(it -> it.file().equals(file))) {
                continue;
            }
            String name = file.substring(file.lastIndexOf('/') + 1);
            String id = ModelFiles.id(file);
            List<String> twins = all.keySet().stream()
                    .filter(it -> it.endsWith("/" + name) && !it.equals(file))
                    .toList();
            if (!twins.isEmpty()) {
                faults.add(ModelFault.error(file, "", "name-taken", twins.get(0)));
            } else if (name.endsWith(".form") && models.stream().noneMatch(it -> ModelFiles.usesForm(it, id))
                    || name.endsWith(".bpmn")
                            && models.stream().noneMatch(it -> ModelFiles.calls(it, id))
                            && !requests.containsKey(file)) {
                faults.add(ModelFault.notice(file, "", "file-unused"));
            }
        }
        Set<String> names = new HashSet<>();
        requests.forEach((file, name) -> {
            if (!names.add(name.strip().toLowerCase(Locale.ROOT))) {
                faults.add(ModelFault.warning(file, "", "request-name-taken", name));
            }
        });
    }

    /** Empty for other processes. */
    private static Optional<String> requestName(String file, byte[] content) {
        return Optional.ofNullable(ProcessCheck.read(file, content, new ArrayList<>()))
                .filter(it -> RequestModel.of(it).isPresent())
                .flatMap(it -> it.getModelElementsByType(Process.class).stream().findFirst())
                .map(it -> Objects.toString(it.getName(), ModelFiles.id(file)));
    }
}
