package org.hito.workflow.region;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;

/** What a region puts before the models of Hito or beside them. */
public final class RegionModels {

    /** Lies in a deployment that has models of a region and names them, a line each. */
    public static final String LIST = "region.txt";

    private final SortedMap<String, byte[]> standard;
    private final SortedMap<String, byte[]> region;

    public RegionModels(SortedMap<String, byte[]> standard, SortedMap<String, byte[]> region) {
        this.standard = standard;
        this.region = region;
    }

    /** All that is deployed together. */
    public SortedMap<String, byte[]> together() {
        SortedMap<String, byte[]> all = new TreeMap<>(standard);
        if (!region.isEmpty()) {
            all.putAll(region);
            all.put(LIST, String.join("\n", region.keySet()).getBytes(StandardCharsets.UTF_8));
        }
        return all;
    }

    /** The names of the region's own files among those that are deployed {@link #together}. */
    public static List<String> regionalNames(Map<String, byte[]> deployed) {
        return new String(deployed.getOrDefault(LIST, new byte[0]), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** English by the keys of {@code i18n}; an empty text says that there is none. */
    public Map<String, String> english() {
        return region.isEmpty() ? Map.of() : EnglishOfRegion.texts(standard, region);
    }

    /** All that is wrong, at once. */
    public List<ModelFault> faults() {
        List<ModelFault> faults = new ArrayList<>();
        SortedMap<String, byte[]> all = together();
        ReleasedModels released = ReleasedModels.load();
        Vocabulary words = Vocabulary.of(standard).plus(released.vocabulary());
        FormCheck forms = new FormCheck(released, faults);
        LogicCheck logic = new LogicCheck(standard, all, words, faults);
        region.forEach((file, content) -> {
            if (file.endsWith(".form")) {
                forms.check(file, content, standard.get(file));
            } else if (file.endsWith(".dmn")) {
                DecisionCheck.check(file, content, standard.get(file), faults);
            } else if (file.endsWith(".bpmn")) {
                BpmnModelInstance model = ProcessCheck.read(file, content, faults);
                if (model != null) {
                    OwnVariables own = OwnVariables.of(file, model, all, words.variables());
                    new ProcessCheck(file, words, it -> there(all, it), faults).check(model, own);
                    logic.check(file, model, own);
                    AssignmentCheck.checkFixedSteps(file, model, standard.get(file), faults);
                    MethodCheck.check(file, model, faults);
                    if (!there(standard, file.substring(file.lastIndexOf('/')))) {
                        MethodCheck.checkAdded(file, model, faults);
                    }
                }
            }
            if (standard.keySet().stream().noneMatch(it -> it.startsWith(folder(file))) && !file.startsWith("i18n/")) {
                faults.add(ModelFault.error(file, "", "folder-unknown"));
            }
        });
        logic.checkTablesAreUsed();
        if (faults.stream().allMatch(ModelFault::warning)) {
            EnglishOfRegion.check(region, faults);
        }
        return faults;
    }

    private static String folder(String file) {
        return file.substring(0, file.lastIndexOf('/') + 1);
    }

    /** @param name a file, or its end from a slash on */
    private static boolean there(SortedMap<String, byte[]> all, String name) {
        return name.startsWith("/") ? all.keySet().stream().anyMatch(it -> it.endsWith(name)) : all.containsKey(name);
    }
}
