package org.hito.council.minutes.draft;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.session.Formalities;
import org.hito.council.session.SessionType;
import org.hito.council.session.proceedings.SessionFormalities;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** The chair or the secretary corrects the type of session or the approval of its agenda in draft minutes. */
@CommandRoute(
        name = "correct-formalities",
        summary = "Correct the type of session or the approval of its agenda in draft minutes",
        page = "/minutes/{id}/formalities",
        optionalBody = true,
        notice = "council.draft.worded",
        back = "/minutes/{id}/draft")
class CorrectFormalities
        implements InputCommand<MinutesContext, SessionFormalitiesRequest, DraftId>, InlineEdit<MinutesContext> {

    private final SessionFormalities formalities;
    private final DraftMinutes drafts;
    private final MinutesDraftService draftService;

    CorrectFormalities(SessionFormalities formalities, DraftMinutes drafts, MinutesDraftService draftService) {
        this.formalities = formalities;
        this.drafts = drafts;
        this.draftService = draftService;
    }

    @Override
    public Permission permission(MinutesContext context) {
        return context.editor();
    }

    @Override
    public List<EditField> fields(MinutesContext context, Target posted) {
        Formalities saved =
                formalities.of(Objects.requireNonNull(context.minutes().session()));
        return List.of(
                EditField.choice("type", "council.formalities.type", saved.type(), "SessionType"),
                EditField.of("agendaApproved", "council.formalities.agenda", saved.agendaApproved()));
    }

    @Override
    public ChangeLog changes(MinutesContext context) {
        return ChangeLog.of(
                        AuditStream.body(context.minutes().body()), CouncilAuditEvents.SESSION_FORMALITIES_CORRECTED)
                .about(Objects.requireNonNull(context.minutes().session()));
    }

    @Override
    public Permission precondition(MinutesContext context) {
        return draftService
                .editable(context)
                .unless(context.minutes().session() == null, () -> new StateConflict("problem.minutes-without-agenda"));
    }

    @Override
    public DraftId execute(MinutesContext context, SessionFormalitiesRequest input, InputCheck check) {
        SessionType type = input.type() == null ? null : check.choice("type", input.type(), SessionType.values());
        check.validate();
        Minutes minutes = context.minutes();
        UUID session = Objects.requireNonNull(minutes.session());
        if (formalities.correct(session, type, input.agendaApproved())) {
            draftService.redraft(minutes, drafts.rewrite(session, minutes.number()));
        }
        return new DraftId(minutes.id());
    }
}
