package org.hito.firms.question;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Asks a firm of the initiative what it needs. */
@CommandRoute(
        name = "ask-firm",
        summary = "Ask a firm what it needs, by mail if a contact has consented and otherwise by a task to call",
        page = "/initiatives/{id}/needs/questions",
        operation = "firmQuestion_ask",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/needs",
        errors = CommandRoute.Errors.NONE)
class AskFirmForNeeds implements InputCommand<Initiative, AskFirmForNeedsRequest, FirmQuestion> {

    private static final int MAX_ID_LENGTH = 100;

    private final FirmQuestionSender questionSender;
    private final TeamAccess team;

    AskFirmForNeeds(FirmQuestionSender questionSender, TeamAccess team) {
        this.questionSender = questionSender;
        this.team = team;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public FirmQuestion execute(Initiative initiative, AskFirmForNeedsRequest input, InputCheck check) {
        String firm = check.text("firm", input.firm(), MAX_ID_LENGTH);
        check.validate();
        return questionSender.askForNeeds(initiative.id(), Ids.of(firm, "problem.actor-not-found"));
    }

    @Override
    public Redirect redirect(Initiative initiative, FirmQuestion question, Redirect standard) {
        return standard.notice(question.byMail() ? "business.asked.by-mail" : "business.asked.by-call");
    }
}
