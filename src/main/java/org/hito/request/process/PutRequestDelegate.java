package org.hito.request.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.request.Request;
import org.hito.request.RequestTable;
import org.hito.request.SubmitRequestToCouncil;
import org.hito.workflow.engine.Models;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Submits a request (a run of a chamber-defined process) to the council when its BPMN model calls {@code request-vote}.
 * The name of that call activity becomes the question on which the council votes.
 */
@Component
class PutRequestDelegate implements JavaDelegate {

    private final RequestTable requests;
    private final SubmitRequestToCouncil submitRequestToCouncil;
    private final Models models;

    PutRequestDelegate(RequestTable requests, SubmitRequestToCouncil submitRequestToCouncil, Models models) {
        this.requests = requests;
        this.submitRequestToCouncil = submitRequestToCouncil;
        this.models = models;
    }

    @Override
    public void execute(DelegateExecution execution) {
        DelegateExecution call = execution.getProcessInstance().getSuperExecution();
        Request request = requests.ofProcess(call.getProcessBusinessKey()).orElseThrow();
        String question = models.labelIn(
                call.getProcessDefinitionId(), call.getCurrentActivityId(), LocaleContextHolder.getLocale());
        execution.setVariable(
                "itemId", submitRequestToCouncil.execute(request, question).toString());
        execution.setVariable("initiativeId", request.initiative().toString());
    }
}
