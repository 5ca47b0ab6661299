package org.hito.request.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.request.Request;
import org.hito.request.RequestTable;
import org.hito.request.SubmitRequestToCouncil;
import org.hito.workflow.engine.Models;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Submits the calling request to the council. The question is the name of the call activity in the request's model. */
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
