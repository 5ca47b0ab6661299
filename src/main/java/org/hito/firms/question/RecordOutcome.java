package org.hito.firms.question;

import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.AnswerKind;
import org.hito.firms.need.KeepOutcome;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.initiative.TeamAccess;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** The team records what a firm told it, on a visit for instance, before anybody had to ask. */
@Component
public class RecordOutcome extends StartForms.About<Need> {

    public static final String FORM = "record-outcome";

    /** Only who calls is asked whether the firm said anything. */
    static final FormPrefill TOLD = new FormPrefill(null, Map.of(), Map.of("reached", "=true"));

    private final Needs needs;
    private final KeepOutcome keep;
    private final FirmQuestions questions;
    private final TeamAccess team;

    RecordOutcome(StartForms forms, Needs needs, KeepOutcome keep, FirmQuestions questions, TeamAccess team) {
        super(forms);
        this.needs = needs;
        this.keep = keep;
        this.questions = questions;
        this.team = team;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param need whose answer brought something */
    @Override
    public FormPrefill prefill(@Nullable UUID need) {
        if (need == null) {
            throw new NotFound("problem.need-not-found");
        }
        team.mustRecord(needs.get(need).initiative());
        return TOLD;
    }

    @Override
    public Permission permission(@Nullable UUID need) {
        return permission(needs.get(Objects.requireNonNull(need)));
    }

    /** Leave to record it, for whoever may record anything. */
    public Permission permission(Need need) {
        var answer = need.answer();
        return team.permission(need.initiative())
                .unless(
                        answer == null || answer.kind() == AnswerKind.NOTHING,
                        () -> new StateMoved("problem.need-unanswered"))
                .unless(answer != null && answer.outcome() != null, () -> StateMoved.slip("problem.outcome-told"));
    }

    @Override
    public TaskForms.Handed handed(UUID need) {
        return forms.offered(FORM, need);
    }

    @Override
    @Transactional
    public Need submitted(UUID id, ObjectNode sent) {
        RecordOutcomeForm form =
                forms.accept(handed(id), sent, null, RecordOutcomeForm.class).form();
        Need need = needs.get(id);
        told(need, form);
        questions.overtaken(Objects.requireNonNull(need.answer()).id());
        return needs.get(id);
    }

    /** Whoever told it: the team, a firm that was called, or the firm itself. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void told(Need need, RecordOutcomeForm form) {
        keep.execute(need, Objects.requireNonNull(form.gained()), Objects.requireNonNull(form.content()));
    }
}
