package org.hito.council.minutes.draft;

import java.time.LocalTime;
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
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.SessionReader;
import org.hito.council.session.attendance.AttendanceCorrections;
import org.hito.council.session.proceedings.Attendees;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** The chair or the secretary corrects one seat's attendance in draft minutes. The text that they have written is kept. */
@CommandRoute(
        name = "correct-attendance",
        summary = "Correct the attendance of a seat in draft minutes, with reasons",
        page = "/minutes/{id}/attendance",
        optionalBody = true,
        notice = "council.attendance.corrected",
        back = "/minutes/{id}/draft",
        customPage = true)
public class CorrectAttendance
        implements InputCommand<MinutesContext, AttendanceCorrectionRequest, DraftId>, InlineEdit<MinutesContext> {

    private static final int ID_LENGTH = 36;

    private final AttendanceCorrections corrections;
    private final DraftMinutes drafts;
    private final MinutesDraftService draftService;
    private final SessionReader sessions;
    private final Attendees attendees;

    CorrectAttendance(
            AttendanceCorrections corrections,
            DraftMinutes drafts,
            MinutesDraftService draftService,
            SessionReader sessions,
            Attendees attendees) {
        this.corrections = corrections;
        this.drafts = drafts;
        this.draftService = draftService;
        this.sessions = sessions;
        this.attendees = attendees;
    }

    @Override
    public Permission permission(MinutesContext context) {
        return context.editor();
    }

    @Override
    public List<EditField> fields(MinutesContext context, Target posted) {
        return corrections.fields(Objects.requireNonNull(context.minutes().session()), posted);
    }

    @Override
    public ChangeLog changes(MinutesContext context) {
        return ChangeLog.of(AuditStream.body(context.minutes().body()), CouncilAuditEvents.ATTENDANCE_CORRECTED)
                .about(Objects.requireNonNull(context.minutes().session()));
    }

    @Override
    public Permission precondition(MinutesContext context) {
        return draftService
                .editable(context)
                .unless(
                        context.minutes().session() == null,
                        () -> new StateConflict("problem.minutes-without-session"));
    }

    @Override
    public DraftId execute(MinutesContext context, AttendanceCorrectionRequest input, InputCheck check) {
        String seat = check.text("seat", input.seat(), ID_LENGTH);
        AttendanceChoice mode = check.choice("mode", input.mode(), AttendanceChoice.values());
        LocalTime arrived = check.optionalTime("arrived", input.arrived(), "09:15");
        LocalTime left = check.optionalTime("left", input.left(), "10:30");
        String grounds = check.grounds(input.grounds());
        Minutes minutes = context.minutes();
        UUID replacement = minutes.session() == null
                ? null
                : attendees.optional(sessions.of(minutes.session()), "replacement", input.replacement(), check);
        check.validate();
        UUID session = Objects.requireNonNull(minutes.session());
        corrections.apply(
                session,
                new AttendanceCorrections.Correction(
                        Ids.of(seat, "problem.seat-not-found"),
                        input.stay(),
                        mode,
                        arrived,
                        left,
                        replacement,
                        grounds));
        drafts.updateSigners(minutes, session);
        draftService.redraft(minutes, drafts.rewrite(session, minutes.number()));
        return new DraftId(minutes.id());
    }
}
