package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;

/** Runs all validations on a release: the set of models, forms and decision tables that a chamber has customised. */
public final class ReleaseCheck {

    private final SortedMap<String, byte[]> shipped;
    private final SortedMap<String, byte[]> all;
    private final List<ModelFault> faults = new ArrayList<>();
    private final Vocabulary vocabulary;
    private final FormCheck forms;
    private final LogicCheck logic;

    /** @param all the shipped files with the chamber's own on top */
    public ReleaseCheck(SortedMap<String, byte[]> shipped, SortedMap<String, byte[]> all) {
        ReleasedModels released = ReleasedModels.load();
        this.shipped = shipped;
        this.all = all;
        this.vocabulary = Vocabulary.of(shipped).plus(released.vocabulary());
        this.forms = new FormCheck(released, faults);
        this.logic = new LogicCheck(shipped, all, vocabulary, faults);
    }

    public List<ModelFault> faults(SortedMap<String, byte[]> own) {
        own.forEach((file, content) -> guarded(file, () -> file(file, content)));
        logic.checkTablesAreUsed();
        FileCheck.check(shipped, all, faults);
        if (faults.stream().allMatch(ModelFault::warning)) {
            guarded("i18n", () -> RegionTranslations.check(own, all, faults));
        }
        return faults.stream().distinct().toList();
    }

    /** Camunda's model API fails on a missing reference only when the reference is read. */
    private void guarded(String file, Runnable check) {
        try {
            check.run();
        } catch (RuntimeException incomplete) {
            faults.add(ModelFault.error(file, "", "file-incomplete", String.valueOf(incomplete.getMessage())));
        }
    }

    private void file(String file, byte[] content) {
        if (file.endsWith(".form")) {
            forms.check(file, content, shipped.get(file));
        } else if (file.endsWith(".dmn")) {
            DecisionCheck.check(file, content, shipped.get(file), faults);
        } else if (file.endsWith(".bpmn")) {
            BpmnModelInstance model = ProcessCheck.read(file, content, faults);
            if (model != null) {
                int before = faults.size();
                process(file, content, model);
                faults.subList(before, faults.size()).replaceAll(it -> it.namedIn(model));
            }
        }
        String folder = file.substring(0, file.lastIndexOf('/') + 1);
        if (!folder.equals("i18n/")
                && !folder.endsWith("/" + RequestModel.FOLDER + "/")
                && shipped.keySet().stream().noneMatch(it -> it.startsWith(folder))) {
            faults.add(ModelFault.error(file, "", "folder-unknown"));
        }
    }

    private void process(String file, byte[] content, BpmnModelInstance drawn) {
        LinkCheck.check(file, drawn, faults);
        if (hasError(file)) {
            return;
        }
        BpmnModelInstance model = ConnectedModel.connect(drawn.clone());
        CustomVariables own = CustomVariables.of(file, model, all, vocabulary.variables());
        new ProcessCheck(file, vocabulary, it -> contains(all, it), faults).check(drawn, model, own);
        new MemberStepCheck(file, vocabulary, shipped.keySet(), faults).check(model, own);
        CustomCallActivityCheck.check(file, model, all, faults);
        logic.check(file, model, own);
        new RequestCheck(file, shipped.keySet(), faults).check(model);
        AssignmentCheck.checkFixedSteps(file, model, shipped.get(file), faults);
        if (!has(file, "start") && !has(file, "process-id")) {
            MethodCheck.check(file, model, faults);
        }
        if (!contains(shipped, file.substring(file.lastIndexOf('/')))) {
            MethodCheck.checkAdded(file, model, faults);
        }
        if (!hasError(file)) {
            faults.addAll(EngineParserCheck.faults(file, content));
        }
        if (!hasError(file)) {
            // The simulation ignores unsupported elements, so it may be wrong about a folder that has some.
            boolean certain = !has(file, "unsupported")
                    && !has(file, "members-loop")
                    && (shipped.containsKey(file)
                            || !ModelFiles.withForms(model).isEmpty());
            SimulationCheck.faults(file, model, shipped, all).forEach(it -> faults.add(certain ? it : it.asWarning()));
            if (TaskAssignment.isExtensible(ModelFiles.id(file))) {
                faults.addAll(SideEffectCheck.of(file, new FlowIndex(model)));
                faults.addAll(BypassCheck.of(file, new ProcessReviews(file, model, all, shipped.keySet())));
            }
        }
    }

    private boolean has(String file, String key) {
        return faults.stream().anyMatch(it -> it.file().equals(file) && it.key().equals(key));
    }

    private boolean hasError(String file) {
        return faults.stream().anyMatch(it -> it.file().equals(file) && !it.warning());
    }

    /** @param name a path, or its end from a slash on */
    private static boolean contains(SortedMap<String, byte[]> files, String name) {
        return name.startsWith("/")
                ? files.keySet().stream().anyMatch(it -> it.endsWith(name))
                : files.containsKey(name);
    }
}
