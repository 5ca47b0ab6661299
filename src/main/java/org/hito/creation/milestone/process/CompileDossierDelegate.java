package org.hito.creation.milestone.process;

import java.util.UUID;
import java.util.function.Predicate;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.pvm.PvmActivity;
import org.hito.creation.milestone.CompileDossier;
import org.hito.creation.phase.process.ExecutionPhaseResolver;
import org.springframework.stereotype.Component;

/**
 * The process step that submits a milestone to the council. The id of the resulting matter is the business key of the
 * approval process. If the model has other steps before the vote, {@link DeferredSubmission} submits instead.
 */
@Component
class CompileDossierDelegate implements JavaDelegate {

    private final CompileDossier compileDossier;

    CompileDossierDelegate(CompileDossier compileDossier) {
        this.compileDossier = compileDossier;
    }

    @Override
    public void execute(DelegateExecution execution) {
        if (!voteFollowsAtOnce((ExecutionEntity) execution)) {
            execution.setVariable(DeferredSubmission.ITEM, null);
            return;
        }
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        UUID item = compileDossier.execute(initiative, ExecutionPhaseResolver.of(execution));
        execution.setVariable(DeferredSubmission.ITEM, item.toString());
    }

    private static boolean voteFollowsAtOnce(ExecutionEntity execution) {
        ExecutionEntity caller = execution.getProcessInstance().getSuperExecution();
        return caller == null
                || (execution.isProcessInstanceExecution()
                        && leadsOnlyTo(
                                execution.getActivity(),
                                it -> it.getOutgoingTransitions().isEmpty())
                        && leadsOnlyTo(caller.getActivity(), DeferredSubmission::opensVote));
    }

    private static boolean leadsOnlyTo(PvmActivity activity, Predicate<PvmActivity> next) {
        return activity.getOutgoingTransitions().stream().allMatch(it -> next.test(it.getDestination()));
    }
}
