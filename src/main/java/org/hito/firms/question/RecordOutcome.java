package org.hito.firms.question;

import java.util.Map;
import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.firms.need.AnswerKind;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedOutcomeRecorder;
import org.hito.firms.need.Needs;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.ui.Model;

/**
 * Records what a firm gained from the initiative's response to its need, and how satisfied it is. The team uses it when
 * it learns this without waiting for the firm's reply to the follow-up question.
 */
@CommandRoute(
        name = RecordOutcome.FORM,
        summary = "Record the outcome of an answered need",
        page = "/needs/{id}/outcome",
        operation = "need_outcome",
        notice = "business.outcome.recorded")
@CommandForm(title = "business.outcome")
public class RecordOutcome implements FormCommand<Need, None> {

    public static final String FORM = "record-outcome";

    /** Hides the question whether the firm was reached, which only a call needs. */
    static final FormPrefill TOLD = new FormPrefill(null, Map.of(), Map.of("reached", "=true"));

    private final NeedOutcomeRecorder needOutcomeRecorder;
    private final FirmQuestions questions;
    private final TeamAccess team;

    RecordOutcome(NeedOutcomeRecorder needOutcomeRecorder, FirmQuestions questions, TeamAccess team) {
        this.needOutcomeRecorder = needOutcomeRecorder;
        this.questions = questions;
        this.team = team;
    }

    @Override
    public Permission permission(Need need) {
        var needAnswer = need.answer();
        return team.permission(need.initiative())
                .unless(
                        needAnswer == null || needAnswer.kind() == AnswerKind.NOTHING,
                        () -> new StateConflict("problem.need-unanswered"))
                .unless(
                        needAnswer != null && needAnswer.outcome() != null,
                        () -> StateConflict.harmless("problem.outcome-told"));
    }

    @Override
    public FormPrefill prefill(Need need) {
        return TOLD;
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Need need, Model model) {
        return Needs.withFirm(standard, need);
    }

    @Override
    public None execute(Need need, FormInput input) {
        told(need, input.validate(RecordOutcomeForm.class));
        questions.closeOutcomeQuestion(Objects.requireNonNull(need.answer()).id());
        return None.NONE;
    }

    /** Stores the outcome, whether it comes from the team, a call or the firm itself. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void told(Need need, RecordOutcomeForm form) {
        needOutcomeRecorder.execute(
                need, Objects.requireNonNull(form.gained()), Objects.requireNonNull(form.content()));
    }
}
