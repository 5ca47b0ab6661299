package org.hito.workflow.region;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that each of a chamber's new files has a unique name and that a process uses it. */
final class FileCheck {

    private FileCheck() {}

    static void check(Map<String, byte[]> shipped, Map<String, byte[]> all, List<ModelFault> faults) {
        String models = all.entrySet().stream()
                .filter(it -> it.getKey().endsWith(".bpmn"))
                .map(it -> new String(it.getValue(), StandardCharsets.UTF_8).replace('\'', '"'))
                .collect(Collectors.joining());
        for (String file : all.keySet()) {
            if (shipped.containsKey(file)
                    || faults.stream().anyMatch(it -> it.file().equals(file))) {
                continue;
            }
            String name = file.substring(file.lastIndexOf('/') + 1);
            String reference = "=\"" + ModelFiles.id(file) + "\"";
            List<String> twins = all.keySet().stream()
                    .filter(it -> it.endsWith("/" + name) && !it.equals(file))
                    .toList();
            if (!twins.isEmpty()) {
                faults.add(ModelFault.error(file, "", "name-taken", twins.get(0)));
            } else if (name.endsWith(".form") && !models.contains("formRef" + reference)
                    || name.endsWith(".bpmn")
                            && !models.contains("calledElement" + reference)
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
