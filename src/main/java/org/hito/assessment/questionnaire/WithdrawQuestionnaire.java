package org.hito.assessment.questionnaire;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/** An administrator withdraws an uploaded assessment questionnaire. The to-dos that were created from it remain. */
@CommandRoute(
        name = "withdraw-questionnaire",
        summary = "Withdraw a questionnaire",
        page = "/questionnaires/{scheme}/withdraw",
        api = "DELETE /api/questionnaires/{scheme}",
        status = HttpStatus.NO_CONTENT,
        notice = "questionnaire.withdrawn")
@Irreversible("confirm.withdraw-questionnaire")
class WithdrawQuestionnaire implements ButtonCommand<QuestionnaireSummary, None> {

    private final Questionnaires questionnaires;

    WithdrawQuestionnaire(Questionnaires questionnaires) {
        this.questionnaires = questionnaires;
    }

    @Override
    public Permission permission(QuestionnaireSummary questionnaire) {
        return questionnaires
                .changePermission()
                .unless(questionnaire.builtIn(), () -> StateConflict.harmless("problem.questionnaire-built-in"));
    }

    @Override
    public None execute(QuestionnaireSummary questionnaire) {
        questionnaires.withdraw(questionnaire.id());
        return None.NONE;
    }
}
