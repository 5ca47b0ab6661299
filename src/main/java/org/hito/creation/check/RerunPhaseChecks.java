package org.hito.creation.check;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.rule.RuleMessage;
import org.hito.initiative.Phase;
import org.hito.platform.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Repeats the automatic checks of an initiative's phase after a form answer was corrected. It rejects a correction that
 * changes what the checks find missing, because the BPMN process has already branched on the earlier result.
 */
@Component
public class RerunPhaseChecks {

    private final PhaseChecks checks;
    private final CheckPhase checkPhase;
    private final MessageSource messages;

    RerunPhaseChecks(PhaseChecks checks, CheckPhase checkPhase, MessageSource messages) {
        this.checks = checks;
        this.checkPhase = checkPhase;
        this.messages = messages;
    }

    /**
     * Does nothing if the phase has not been checked yet, or in phase IV, whose check reads no answers.
     *
     * @param round number of the next submission
     * @param processDefinition the definition whose decision tables checked the phase
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative, Phase phase, int round, String processDefinition) {
        if (phase == Phase.IMPLEMENTATION || checks.of(initiative, phase, round).isEmpty()) {
            return;
        }
        List<RuleMessage> before = checks.gaps(initiative, phase, round);
        checkPhase.execute(initiative, phase, round, processDefinition);
        List<RuleMessage> after = checks.gaps(initiative, phase, round);
        String opened = after.stream()
                // A correction removes no step. An earlier version of Hito stored such a point as missing.
                .filter(it -> !before.contains(it) && !NotAssessedReason.is(it.key()))
                .map(it -> it.in(messages, LocaleContextHolder.getLocale()))
                .collect(Collectors.joining(" "));
        if (!opened.isEmpty()) {
            throw new StateConflict("problem.correction-opens-gaps", opened);
        }
        if (after.size() < before.size()) {
            throw new StateConflict("problem.correction-closes-gaps");
        }
    }
}
