package org.hito.creation.gap;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.check.CheckPhase;
import org.hito.creation.check.CheckedGaps;
import org.hito.creation.check.Figures;
import org.hito.creation.check.PhaseCheck;
import org.hito.creation.check.PhaseChecks;
import org.hito.form.FormDataValidator;
import org.hito.initiative.Phase;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.step.StepRuns;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Lists the gaps in a justification task, each with the measure that was already written for it, and records its completion. */
@Component
public class JustifyGaps {

    private final PhaseChecks checks;
    private final CheckPhase checkPhase;
    private final JustificationTable table;
    private final StepRuns runs;
    private final DeployedForms forms;
    private final InitiativeLocks locks;
    private final MessageSource messages;

    JustifyGaps(
            PhaseChecks checks,
            CheckPhase checkPhase,
            JustificationTable table,
            StepRuns runs,
            DeployedForms forms,
            InitiativeLocks locks,
            MessageSource messages) {
        this.checks = checks;
        this.checkPhase = checkPhase;
        this.table = table;
        this.runs = runs;
        this.forms = forms;
        this.locks = locks;
        this.messages = messages;
    }

    public FormPrefill prefill(UUID initiative, Phase phase) {
        TaskRow task = PhaseTasks.load(runs, initiative, phase)
                .open(PhaseTasks.JUSTIFICATION)
                .orElse(null);
        if (task == null) {
            return FormPrefill.NONE;
        }
        CheckedGaps gaps = checked(initiative, phase);
        List<PhaseCheck> today = checkPhase.preview(initiative, phase, task.processDefinition());
        ObjectNode data = FormDataValidator.carriedOver(
                forms.of(task.processDefinition(), task.form()).schema(),
                writtenBefore(initiative, task).answersFor(gaps.keys()));
        for (int i = 0; i < gaps.keys().size(); i++) {
            ((ObjectNode) data.path(Measures.ROWS).get(i))
                    .put("gap", Figures.sentence(gaps.keys().get(i), today, messages));
        }
        boolean current = gaps.equals(CheckedGaps.of(gaps.round(), today));
        Map<String, String> help = current ? Map.of() : Map.of(Measures.ROWS, text("creation.gaps.outdated"));
        return new FormPrefill(data, Map.of(), null, Map.of(), help);
    }

    private Measures writtenBefore(UUID initiative, TaskRow task) {
        Map<String, ObjectNode> written = runs.writtenBefore(task);
        Map<String, CheckedGaps> asked = written.isEmpty() ? Map.of() : table.of(initiative);
        Measures measures = Measures.NONE;
        for (var earlier : written.entrySet()) {
            CheckedGaps gaps = asked.get(earlier.getKey());
            measures = measures.with(gaps == null ? List.of() : gaps.keys(), earlier.getValue());
        }
        return measures;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative, Phase phase, String task) {
        locks.lock(initiative);
        table.add(initiative, task, checked(initiative, phase));
    }

    private CheckedGaps checked(UUID initiative, Phase phase) {
        return checks.lastGaps(initiative, phase, Integer.MAX_VALUE).orElse(new CheckedGaps(0, List.of()));
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
