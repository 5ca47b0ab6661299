package org.hito.creation.dossier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.council.advisory.ConsultedAnswers;
import org.hito.council.advisory.OpinionRequest;
import org.hito.initiative.Phase;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;

/** Of a phase, the advisers read the action plan and the chamber's own steps. */
@Component
class ConsultedPhaseAnswers implements ConsultedAnswers {

    @Override
    public Map<UUID, Predicate<FormEntry>> of(List<OpinionRequest> requests) {
        Map<UUID, Predicate<FormEntry>> covered = new HashMap<>();
        for (OpinionRequest request : requests) {
            Phase phase = request.phase();
            if (phase != null) {
                covered.put(request.id(), it -> Dossiers.isIn(phase, it) && includes(it));
            }
        }
        return covered;
    }

    static boolean includes(FormEntry step) {
        return step.isOwnStep() || step.form().equals(CorrectStep.ADVISED);
    }
}
