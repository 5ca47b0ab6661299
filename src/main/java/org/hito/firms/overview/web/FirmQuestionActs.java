package org.hito.firms.overview.web;

import java.util.UUID;
import org.hito.firms.question.AskFirm;
import org.hito.firms.question.FirmQuestion;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.workflow.task.Act;
import org.hito.workflow.task.FormSubmission;
import org.springframework.stereotype.Component;

/** Reads whom the team asks, the same for page and interface. */
@Component
class FirmQuestionActs {

    private static final int LONGEST_ID = 100;

    private final AskFirm ask;
    private final TeamAccess team;
    private final FormSubmission submission;

    FirmQuestionActs(AskFirm ask, TeamAccess team, FormSubmission submission) {
        this.ask = ask;
        this.team = team;
        this.submission = submission;
    }

    FirmQuestion ask(UUID initiative, SentFirm sent) {
        team.mustRecord(initiative);
        Act act = submission.act("ask-firm", sent.others());
        String firm = act.words("firm", sent.firm(), LONGEST_ID);
        act.refuseIfInvalid();
        return ask.needs(initiative, Ids.of(firm, "problem.actor-not-found"));
    }
}
