package org.hito.workflow.region;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that each of a chamber's new files has a unique name and that a process uses it. */
final class FileCheck {

    private FileCheck() {}

    static void check(Map<String, byte[]> shipped, Map<String, byte[]> all, List<ModelFault> faults) {
        List<byte[]> models = all.entrySet().stream()
                .filter(it -> it.getKey().endsWith(".bpmn"))
                .map(Map.Entry::getValue)
                .toList();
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
                            && !isRequest(file, all.get(file))) {
                faults.add(ModelFault.notice(file, "", "file-unused"));
            }
        }
    }

    private static boolean isRequest(String file, byte[] content) {
        return Optional.ofNullable(ProcessCheck.read(file, content, new ArrayList<>()))
                .flatMap(RequestModel::of)
                .isPresent();
    }
}
