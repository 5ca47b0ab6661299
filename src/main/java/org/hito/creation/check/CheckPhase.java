package org.hito.creation.check;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.Phase;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;

/** Runs the checks of a phase on its completed steps, with the decision tables of the phase's model. */
@Component
public class CheckPhase {

    private static final Map<Phase, String> ELEMENTS = Map.of(
            Phase.MOBILISATION,
            "ServiceTask_CheckMobilisation",
            Phase.STRUCTURING,
            "ServiceTask_CheckReadiness",
            Phase.IMPLEMENTATION,
            "ServiceTask_CheckFoundations");

    private final CheckMobilisation mobilisation;
    private final CheckReadiness readiness;
    private final CheckFoundations foundations;
    private final FormEntries entries;
    private final Models models;
    private final PhaseChecks checks;

    CheckPhase(
            CheckMobilisation mobilisation,
            CheckReadiness readiness,
            CheckFoundations foundations,
            FormEntries entries,
            Models models,
            PhaseChecks checks) {
        this.mobilisation = mobilisation;
        this.readiness = readiness;
        this.foundations = foundations;
        this.entries = entries;
        this.models = models;
        this.checks = checks;
    }

    /** Stores and logs the results. */
    @Transactional(propagation = Propagation.MANDATORY)
    public CheckedGaps execute(UUID initiative, Phase phase, int round, String definition) {
        List<CheckResult> results = evaluate(initiative, phase, definition, answers(initiative));
        checks.save(initiative, phase, round, results);
        return CheckedGaps.of(round, results.stream().map(CheckResult::check).toList());
    }

    /** What {@link #execute} would find. */
    public List<PhaseCheck> preview(UUID initiative, Phase phase, String definition) {
        return evaluate(initiative, phase, definition, answers(initiative)).stream()
                .map(CheckResult::check)
                .toList();
    }

    boolean isInModel(Phase phase, String definition) {
        String element = ELEMENTS.get(phase);
        return element != null && models.hasElement(definition, element);
    }

    /** The answers that the checks read, by form. */
    Map<String, JsonNode> answers(UUID initiative) {
        return entries.newestOfEach(initiative, CheckSubject.forms()).stream()
                .collect(Collectors.toMap(FormEntry::form, FormEntry::data));
    }

    /** Stores nothing. */
    List<CheckResult> evaluate(UUID initiative, Phase phase, String definition, Map<String, JsonNode> answers) {
        return switch (phase) {
            case MOBILISATION -> mobilisation.evaluate(initiative, definition, answers);
            case STRATEGY -> List.of();
            case STRUCTURING -> List.of(readiness.evaluate(initiative, definition, answers));
            case IMPLEMENTATION -> List.of(foundations.evaluate(initiative));
        };
    }
}
